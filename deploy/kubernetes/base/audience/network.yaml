apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: audience
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: audience } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [gateway, ingestion, newsroom, rendering] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [ingestion, rendering, storage] }
      ports:
        - { port: http, protocol: TCP }
    # Push services, Stripe and the mail relay: the internet, but no private networks.
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock: { cidr: "::/0", except: ["fc00::/7", "fe80::/10"] }
      ports:
        - { port: 443, protocol: TCP }
        - { port: 25, protocol: TCP }
        - { port: 465, protocol: TCP }
        - { port: 587, protocol: TCP }
        - { port: 2525, protocol: TCP }
