# Your own site. Copy this folder to one beside it, and set the images here and the domain in settings.env.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: broadsheet
resources:
  - ../production
images:
  - name: broadsheet
    newName: registry.example/broadsheet
    newTag: 0.7.0
  - name: broadsheet-transcoder
    newName: registry.example/broadsheet-transcoder
    newTag: 0.7.0
configMapGenerator:
  - name: settings
    behavior: merge
    envs: [settings.env]
  - name: publication
    behavior: replace
    files: [publication.json]
components:
  # Keep this one: it gives the Ingresses and certificates the names from settings.env.
  - ../hosts
  # Or ../backup-s3.
  - ../backup
  # - ../managed-mongodb
  # - ../managed-rabbitmq
  # - ../opensearch
  # - ../media-s3
  # - ../tls
  # - ../../observability
patches:
  - target: { kind: Ingress }
    patch: |
      - { op: add, path: /spec/ingressClassName, value: traefik }
