# Stores all articles and pictures.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storage
  labels:
    app.kubernetes.io/name: storage
    broadsheet/role: backend
    broadsheet/database: "true"
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: storage }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: storage }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Storage.dll]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 1Gi, ephemeral-storage: 2Gi }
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
  name: storage
  labels: { app.kubernetes.io/name: storage }
spec:
  selector: { app.kubernetes.io/name: storage }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
