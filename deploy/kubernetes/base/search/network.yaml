apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: search
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: search } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [gateway, rendering, ingestion, newsroom] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [storage, ingestion] }
      ports:
        - { port: http, protocol: TCP }
