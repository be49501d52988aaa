# The cluster may be in a private network, so only the ports are limited: HTTPS, and OpenSearch's default.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: opensearch
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: search } }
  policyTypes: [Egress]
  egress:
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 9200, protocol: TCP }
