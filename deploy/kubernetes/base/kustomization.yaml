# The site's own processes. Do not apply this folder alone: ../single and ../production add the broker, the database and
# the ingress.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - names.yaml
  - network.yaml
# One folder for each service.
components:
  - gateway
  - ingestion
  - storage
  - search
  - rendering
  - newsroom
  - audience
  - transcoder
labels:
  - pairs:
      app.kubernetes.io/part-of: broadsheet
    includeTemplates: true
# Settings of all processes. docs/settings.md lists them.
configMapGenerator:
  - name: settings
    envs: [settings.env]
  - name: publication
    files: [publication.json]
  # Each service adds its part of Prometheus's configuration. Only a site with deploy/observability gets it.
  - name: scrape-targets
    options:
      annotations: { config.kubernetes.io/local-config: "true" }
# The common parts of the pods.
patches:
  - path: pod.yaml
    target: { kind: Deployment }
  - path: pod.yaml
    target: { kind: StatefulSet }
replacements:
  - source: { kind: ServiceNames, fieldPath: all }
    targets:
      - select: { kind: NetworkPolicy, name: broker-clients }
        fieldPaths: [spec.podSelector.matchExpressions.0.values]
      - select: { kind: NetworkPolicy, name: ingestion }
        fieldPaths:
          - spec.ingress.0.from.0.podSelector.matchExpressions.0.values
          - spec.egress.0.to.0.podSelector.matchExpressions.0.values
  - source: { kind: ServiceNames, fieldPath: backends }
    targets:
      - select: { kind: NetworkPolicy, name: gateway }
        fieldPaths: [spec.egress.0.to.0.podSelector.matchExpressions.0.values]
  - source: { kind: ServiceNames, fieldPath: databaseClients }
    targets:
      - select: { kind: NetworkPolicy, name: database-clients }
        fieldPaths: [spec.podSelector.matchExpressions.0.values]
