apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rendering
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: rendering } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [gateway, ingestion, newsroom, audience] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [search, storage, ingestion, audience] }
      ports:
        - { port: http, protocol: TCP }
