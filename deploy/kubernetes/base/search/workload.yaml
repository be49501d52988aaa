# Answers searches. Each process has its own index on its own volume, and can rebuild it from Storage.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
  labels:
    app.kubernetes.io/name: search
    broadsheet/role: backend
spec:
  serviceName: search-processes
  # All processes start at the same time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: search }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Delete }
  template:
    metadata:
      labels: { app.kubernetes.io/name: search }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Search.dll]
          resources:
            requests: { cpu: 100m, memory: 384Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 1Gi, ephemeral-storage: 1Gi }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
---
apiVersion: v1
kind: Service
metadata:
  name: search
  labels: { app.kubernetes.io/name: search }
spec:
  selector: { app.kubernetes.io/name: search }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
---
# A StatefulSet needs a service without an address of its own, which gives each process a name.
apiVersion: v1
kind: Service
metadata:
  name: search-processes
  labels: { app.kubernetes.io/name: search }
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: search }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
