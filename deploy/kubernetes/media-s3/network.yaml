# The bucket may be in a private network, so only the ports are limited: HTTPS, and the defaults of SeaweedFS and MinIO.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: media-s3
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: storage } }
  policyTypes: [Egress]
  egress:
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 8333, protocol: TCP }
        - { port: 9000, protocol: TCP }
