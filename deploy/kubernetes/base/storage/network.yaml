apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: storage
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: storage } }
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [ingestion] }
      ports:
        - { port: http, protocol: TCP }
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values: [gateway, rendering, search, ingestion, audience, transcoder]
      ports:
        - { port: http, protocol: TCP }
