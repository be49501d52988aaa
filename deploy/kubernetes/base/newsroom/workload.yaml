# The pages on which people write and publish. Readers do not depend on it. Any process can serve any request.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: newsroom
  labels:
    app.kubernetes.io/name: newsroom
    broadsheet/role: backend
    broadsheet/database: "true"
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: newsroom }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: newsroom }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Newsroom.dll]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 768Mi, ephemeral-storage: 2Gi }
          volumeMounts:
            - { name: database, mountPath: /run/secrets/broadsheet/database, readOnly: true }
            - { name: oidc, mountPath: /run/secrets/broadsheet/oidc, readOnly: true }
            - { name: mail, mountPath: /run/secrets/broadsheet/mail, readOnly: true }
      volumes:
        - name: data
          emptyDir: { sizeLimit: 1Gi }
        - name: database
          secret:
            secretName: broadsheet
            items: [{ key: ConnectionStrings__MongoDB, path: ConnectionStrings__MongoDB }]
        # Only a site with an OpenID Connect provider has this key in its secret.
        - name: oidc
          secret:
            secretName: broadsheet
            optional: true
            items: [{ key: Newsroom__Oidc__ClientSecret, path: Newsroom__Oidc__ClientSecret }]
        # Only a site with a mail relay has these keys in its secret.
        - name: mail
          secret:
            secretName: broadsheet
            optional: true
            items:
              - { key: ConnectionStrings__Smtp, path: ConnectionStrings__Smtp }
              - { key: Mail__DkimKey, path: Mail__DkimKey }
---
apiVersion: v1
kind: Service
metadata:
  name: newsroom
  labels: { app.kubernetes.io/name: newsroom }
spec:
  selector: { app.kubernetes.io/name: newsroom }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
