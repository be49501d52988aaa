# ../kustomization.yaml fills the empty list.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: gateway } }
  policyTypes: [Ingress, Egress]
  ingress:
    # Readers come through a load balancer, or an ingress controller in any namespace.
    - ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [] }
      ports:
        - { port: http, protocol: TCP }
    # The purge API of a CDN: the internet, but no private networks.
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock: { cidr: "::/0", except: ["fc00::/7", "fe80::/10"] }
      ports:
        - { port: 443, protocol: TCP }
