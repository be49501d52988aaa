# Adds monitoring to an overlay of deploy/kubernetes: components: [../../observability]
# deploy/kubernetes/create-secrets creates the secret with Grafana's password.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - kubernetes/tools.yaml
  - kubernetes/network.yaml
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - Telemetry__MetricsAddress=http://*:9464
      - Telemetry__JsonLogs=true
      - OTEL_EXPORTER_OTLP_ENDPOINT=http://collector:4317
      - OTEL_TRACES_SAMPLER=parentbased_traceidratio
      - OTEL_TRACES_SAMPLER_ARG=0.05
  - name: prometheus
    files: [prometheus.yaml=kubernetes/prometheus.yaml, prometheus/rules.yaml]
  - name: alertmanager
    files: [alertmanager/alertmanager.yaml]
  - name: collector
    files: [collector/collector.yaml]
  - name: loki
    files: [loki/loki.yaml]
  - name: tempo
    files: [tempo/tempo.yaml]
  - name: grafana-datasources
    files: [grafana/provisioning/datasources/datasources.yaml]
  - name: grafana-providers
    files: [grafana/provisioning/dashboards/dashboards.yaml]
  - name: grafana-dashboards
    files:
      - grafana/dashboards/readers.json
      - grafana/dashboards/news-flow.json
      - grafana/dashboards/machines.json
patches:
  - path: kubernetes/pod.yaml
    target: { kind: StatefulSet, labelSelector: "app.kubernetes.io/component=observability" }
  # Each service in ../kubernetes/base brings its scrape target, which this annotation keeps out of other sites.
  - target: { name: metrics-.*|scrape-targets, annotationSelector: config.kubernetes.io/local-config }
    patch: |
      - { op: remove, path: /metadata/annotations/config.kubernetes.io~1local-config }
replacements:
  - source: { kind: ServiceNames, fieldPath: all }
    targets:
      - select: { kind: NetworkPolicy, name: watched }
        fieldPaths: [spec.podSelector.matchExpressions.0.values]
