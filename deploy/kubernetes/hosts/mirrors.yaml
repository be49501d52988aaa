# Kustomize has no loops, so there is an Ingress for each possible mirror, and unused.yaml drops the rest. Each has its
# own certificate: a lost mirror does not stop the renewal of the others.
apiVersion: v1
kind: List
items:
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-0, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-0-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-1, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-1-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-2, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-2-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-3, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-3-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-4, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-4-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-5, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-5-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-6, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-6-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-7, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-7-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-8, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-8-certificate }] }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: mirror-9, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: mirror-9-certificate }] }
  # The newsroom's own host name is optional in the same way.
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: newsroom, labels: { app.kubernetes.io/component: mirror } }
    spec: { rules: [{ host: /unused }], tls: [{ hosts: [name], secretName: newsroom-host-certificate }] }
