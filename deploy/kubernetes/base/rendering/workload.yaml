# Renders pages from a read model in the database.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rendering
  labels:
    app.kubernetes.io/name: rendering
    broadsheet/role: backend
    broadsheet/database: "true"
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: rendering }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rendering }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Rendering.dll]
          resources:
            requests: { cpu: 200m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 768Mi, ephemeral-storage: 2Gi }
          volumeMounts:
            - { name: database, mountPath: /run/secrets/broadsheet/database, readOnly: true }
      volumes:
        - name: data
          emptyDir: { sizeLimit: 1Gi }
        - name: database
          secret:
            secretName: broadsheet
            items: [{ key: ConnectionStrings__MongoDB, path: ConnectionStrings__MongoDB }]
---
apiVersion: v1
kind: Service
metadata:
  name: rendering
  labels: { app.kubernetes.io/name: rendering }
spec:
  selector: { app.kubernetes.io/name: rendering }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
