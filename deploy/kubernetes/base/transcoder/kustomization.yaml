apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - workload.yaml
  - network.yaml
  - metrics.yaml
configMapGenerator:
  - name: scrape-targets
    behavior: merge
    files: [transcoder.yaml=scrape.yaml]
patches:
  - target: { kind: ServiceNames }
    patch: |
      - { op: add, path: /all/-, value: transcoder }
