# Accepts articles. Several processes can run: they share the sources, and the first key comes from a secret.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ingestion
  labels:
    app.kubernetes.io/name: ingestion
    broadsheet/role: backend
    broadsheet/database: "true"
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: ingestion }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: ingestion }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Ingestion.dll]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 1Gi, ephemeral-storage: 2Gi }
          volumeMounts:
            - { name: database, mountPath: /run/secrets/broadsheet/database, readOnly: true }
            - { name: key, mountPath: /run/secrets/broadsheet/key, readOnly: true }
      volumes:
        - name: data
          emptyDir: { sizeLimit: 1Gi }
        - name: database
          secret:
            secretName: broadsheet
            items: [{ key: ConnectionStrings__MongoDB, path: ConnectionStrings__MongoDB }]
        # The first key of the API. Create more keys at /ops/keys.
        - name: key
          secret:
            secretName: broadsheet
            items: [{ key: Ingestion__ApiKey, path: Ingestion__ApiKey }]
---
apiVersion: v1
kind: Service
metadata:
  name: ingestion
  labels: { app.kubernetes.io/name: ingestion }
spec:
  selector: { app.kubernetes.io/name: ingestion }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
