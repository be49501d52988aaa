# Readers' accounts, newsletters and notifications. Free pages do not need it. One process sends at a time.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: audience
  labels:
    app.kubernetes.io/name: audience
    broadsheet/role: backend
    broadsheet/database: "true"
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: audience }
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  template:
    metadata:
      labels: { app.kubernetes.io/name: audience }
    spec:
      containers:
        - name: service
          image: broadsheet
          args: [Broadsheet.Audience.dll]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 768Mi, ephemeral-storage: 2Gi }
          volumeMounts:
            - { name: database, mountPath: /run/secrets/broadsheet/database, readOnly: true }
            - { name: mail, mountPath: /run/secrets/broadsheet/mail, readOnly: true }
            - { name: stripe, mountPath: /run/secrets/broadsheet/stripe, readOnly: true }
      volumes:
        - name: data
          emptyDir: { sizeLimit: 1Gi }
        - name: database
          secret:
            secretName: broadsheet
            items: [{ key: ConnectionStrings__MongoDB, path: ConnectionStrings__MongoDB }]
        # Only a site with a mail relay has these keys in its secret.
        - name: mail
          secret:
            secretName: broadsheet
            optional: true
            items:
              - { key: ConnectionStrings__Smtp, path: ConnectionStrings__Smtp }
              - { key: Mail__DkimKey, path: Mail__DkimKey }
              - { key: ConnectionStrings__NewsletterSmtp, path: ConnectionStrings__NewsletterSmtp }
              - { key: Audience__WebhookPassword, path: Audience__WebhookPassword }
              - { key: Audience__MailgunSigningKey, path: Audience__MailgunSigningKey }
        - name: stripe
          secret:
            secretName: broadsheet
            optional: true
            items:
              - { key: Stripe__SecretKey, path: Stripe__SecretKey }
              - { key: Stripe__WebhookSecret, path: Stripe__WebhookSecret }
---
apiVersion: v1
kind: Service
metadata:
  name: audience
  labels: { app.kubernetes.io/name: audience }
spec:
  selector: { app.kubernetes.io/name: audience }
  ports:
    - { name: http, port: 8080, targetPort: http, protocol: TCP }
