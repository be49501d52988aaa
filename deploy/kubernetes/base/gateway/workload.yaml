# The only process that readers can reach. It has no access to the database.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  labels:
    app.kubernetes.io/name: gateway
    broadsheet/role: gateway
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: gateway }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: gateway }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Gateway.dll]
          # Readers come first: on a busy machine the gateway gets more than twice the CPU of any other process.
          resources:
            requests: { cpu: 250m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 768Mi, ephemeral-storage: 2Gi }
      volumes:
        - name: data
          emptyDir: { sizeLimit: 1Gi }
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  labels: { app.kubernetes.io/name: gateway }
spec:
  selector: { app.kubernetes.io/name: gateway }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
