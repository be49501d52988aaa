apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
spec:
  template:
    spec:
      containers:
        - name: service
          volumeMounts:
            - { name: opensearch, mountPath: /run/secrets/broadsheet/opensearch, readOnly: true }
      volumes:
        - name: data
          emptyDir: { sizeLimit: 256Mi }
        - name: opensearch
          secret:
            secretName: opensearch
            items: [{ key: url, path: ConnectionStrings__OpenSearch }]
