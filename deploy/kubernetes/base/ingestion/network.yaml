# ../kustomization.yaml fills the empty lists.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ingestion
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: ingestion } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    # The command line runs in this pod, and calls the gateway.
    - to:
        - podSelector:
            matchExpressions:
              - { key: app.kubernetes.io/name, operator: In, values: [] }
      ports:
        - { port: http, protocol: TCP }
    # The internet, but no private networks and no addresses of the cluster's machines.
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock: { cidr: "::/0", except: ["fc00::/7", "fe80::/10"] }
      ports:
        - { port: 80, protocol: TCP }
        - { port: 443, protocol: TCP }
