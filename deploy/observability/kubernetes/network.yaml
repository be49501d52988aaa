# The tools may connect to each other and to the metrics of all processes, and the processes to the collector. Only
# Alertmanager may connect to the internet.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: observability
spec:
  podSelector: { matchLabels: { app.kubernetes.io/component: observability } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/component: observability } }
    - from:
        - podSelector: {}
      ports:
        - { port: 4317, protocol: TCP }
  egress:
    - to:
        - podSelector: { matchLabels: { app.kubernetes.io/component: observability } }
    - to:
        - podSelector: {}
      ports:
        - { port: 9464, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: watched
spec:
  podSelector:
    matchExpressions:
      # ../kustomization.yaml fills this list.
      - { key: app.kubernetes.io/name, operator: In, values: [] }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: prometheus } }
      ports:
        - { port: 9464, protocol: TCP }
  egress:
    - to:
        - podSelector: { matchLabels: { app.kubernetes.io/name: collector } }
      ports:
        - { port: 4317, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notifications
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: alertmanager } }
  policyTypes: [Egress]
  egress:
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 587, protocol: TCP }
