apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rabbitmq
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/part-of: broadsheet } }
      ports:
        - { port: 5672, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongodb
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: mongodb } }
  policyTypes: [Ingress]
  ingress:
    - from:
        # kustomization.yaml fills this list.
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [] }] }
      ports:
        - { port: 27017, protocol: TCP }
