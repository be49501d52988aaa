# ffmpeg reads files that anybody may have made, so this pod reaches neither the database nor the internet.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: transcoder
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: transcoder } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [ingestion] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [storage, ingestion] }
      ports:
        - { port: http, protocol: TCP }
