# Search uses an OpenSearch cluster and needs no volumes. Its URL is the key "url" of the secret opensearch.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - network.yaml
patches:
  - path: search.yaml
    target: { kind: StatefulSet, name: search }
  - target: { kind: StatefulSet, name: search }
    patch: |
      - { op: remove, path: /spec/volumeClaimTemplates }
      - { op: remove, path: /spec/persistentVolumeClaimRetentionPolicy }
