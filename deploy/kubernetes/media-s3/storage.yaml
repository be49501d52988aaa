apiVersion: apps/v1
kind: Deployment
metadata:
  name: storage
spec:
  template:
    spec:
      containers:
        - name: service
          volumeMounts:
            - { name: media, mountPath: /run/secrets/broadsheet/media, readOnly: true }
      volumes:
        - name: media
          secret:
            secretName: media-s3
            items: [{ key: url, path: ConnectionStrings__S3 }]
