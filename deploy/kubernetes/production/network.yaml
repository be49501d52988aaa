# The nodes of the broker and of the database connect to each other, and to the cluster's API, which their operators
# need.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rabbitmq
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/part-of: broadsheet } }
        # KEDA reads the length of the queues.
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: keda } }
      ports:
        - { port: 5672, protocol: TCP }
    # The operator checks the nodes' quorum and version.
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: rabbitmq-system } }
      ports:
        - { port: 15672, protocol: TCP }
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
  egress:
    - to:
        - podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongodb
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: mongodb } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        # kustomization.yaml fills this list.
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [] }] }
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [mongodb] }] }
      ports:
        - { port: 27017, protocol: TCP }
  egress:
    - to:
        - podSelector: { matchLabels: { app.kubernetes.io/name: mongodb } }
      ports:
        - { port: 27017, protocol: TCP }
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
---
# cert-manager answers HTTP-01 challenges from a temporary pod in this namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: certificate-challenges
spec:
  podSelector: { matchLabels: { acme.cert-manager.io/http01-solver: "true" } }
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: 8089, protocol: TCP }
---
# Ingestion checks each mirror at its public URL. Many networks send that request straight to the ingress controller.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mirror-checks
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: ingestion } }
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: traefik } }
      ports:
        - { port: 8443, protocol: TCP }
