# Encrypts the requests between the site's processes. Needs cert-manager. Add it to an overlay:
#   components: [../tls]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - certificates.yaml
configMapGenerator:
  - name: settings
    behavior: merge
    envs: [settings.env]
patches:
  - path: client.yaml
    target: { kind: Deployment }
  - path: client.yaml
    target: { kind: StatefulSet, labelSelector: broadsheet/role }
  - path: server.yaml
    target: { labelSelector: broadsheet/role=backend }
replacements:
  - source: { kind: ServiceNames, fieldPath: backends }
    targets: [{ select: { kind: Certificate, name: services }, fieldPaths: [spec.dnsNames] }]
  # The gateway does not call the Transcoder, so that list lacks it.
  - source: { kind: Service, name: transcoder, fieldPath: metadata.name }
    targets:
      - select: { kind: Certificate, name: services }
        fieldPaths: ["spec.dnsNames.[=transcoder]"]
        options: { create: true }
