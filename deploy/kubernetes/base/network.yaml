# Only the connections that the site needs are allowed. This works only if the cluster's network enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          podSelector: { matchLabels: { k8s-app: kube-dns } }
        # Some clusters have a DNS cache on each machine, at this address.
        - ipBlock: { cidr: 169.254.20.10/32 }
      ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
---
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
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [rendering, storage, ingestion, search, newsroom] }] }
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rendering
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: rendering } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gateway, ingestion, newsroom] }] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [search, storage, ingestion] }] }
      ports:
        - { port: http, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: search
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: search } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gateway, rendering, ingestion, newsroom] }] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [storage, ingestion] }] }
      ports:
        - { port: http, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ingestion
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: ingestion } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gateway, rendering, newsroom, storage, search, ingestion] }] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    # The command line runs in this pod, and calls the gateway.
    - to:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [storage, rendering, search, newsroom, gateway, ingestion] }] }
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: storage
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: storage } }
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [ingestion] }] }
      ports:
        - { port: http, protocol: TCP }
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gateway, rendering, search, ingestion] }] }
      ports:
        - { port: http, protocol: TCP }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: newsroom
spec:
  podSelector: { matchLabels: { app.kubernetes.io/name: newsroom } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [gateway, ingestion] }] }
      ports:
        - { port: http, protocol: TCP }
  egress:
    - to:
        - podSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [ingestion, rendering, search] }] }
      ports:
        - { port: http, protocol: TCP }
    # An OpenID Connect provider: the internet, but no private networks.
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
        - ipBlock: { cidr: "::/0", except: ["fc00::/7", "fe80::/10"] }
      ports:
        - { port: 443, protocol: TCP }
---
# ../managed-rabbitmq replaces this rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: broker-clients
spec:
  podSelector:
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [gateway, ingestion, storage, search, rendering, newsroom] }
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
      ports:
        - { port: 5672, protocol: TCP }
---
# ../managed-mongodb replaces this rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: database-clients
spec:
  podSelector:
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [ingestion, storage, rendering, newsroom] }
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: { matchLabels: { app.kubernetes.io/name: mongodb } }
      ports:
        - { port: 27017, protocol: TCP }
