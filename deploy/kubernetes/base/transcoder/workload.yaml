# Converts video and audio with ffmpeg. Each process converts one file at a time.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: transcoder
  labels:
    app.kubernetes.io/name: transcoder
    broadsheet/role: backend
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: transcoder }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: transcoder }
    spec:
      containers:
        - name: service
          image: broadsheet-transcoder
          args: [Broadsheet.Transcoder.dll]
          # The small request leaves a busy machine's cores to the other pods. ffmpeg needs up to 1.5 GB for 4K.
          resources:
            requests: { cpu: 50m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "4", memory: 2Gi, ephemeral-storage: 21Gi }
      volumes:
        # A recording and its result. Transcoder__ScratchMegabytes keeps them below this limit.
        - name: data
          emptyDir: { sizeLimit: 20Gi }
---
apiVersion: v1
kind: Service
metadata:
  name: transcoder
  labels: { app.kubernetes.io/name: transcoder }
spec:
  selector: { app.kubernetes.io/name: transcoder }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
