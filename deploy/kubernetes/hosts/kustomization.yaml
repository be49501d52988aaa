# Copies Site__Address, Site__NewsroomAddress and Site__Mirrors__0 to 9 from the settings into Ingresses, from which
# cert-manager makes the certificates. An overlay of ../production that changes them must list this component again.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - mirrors.yaml
patches:
  - target: { kind: Ingress, labelSelector: app.kubernetes.io/component=mirror }
    patch: |
      kind: Ingress
      metadata:
        name: all
        annotations:
          cert-manager.io/cluster-issuer: letsencrypt
          nginx.ingress.kubernetes.io/proxy-body-size: "0"
          nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
replacements:
  - path: names.yaml
transformers:
  - unused.yaml
