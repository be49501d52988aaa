# Adds monitoring to docker-compose.yml:
#   docker compose -f docker-compose.yml -f deploy/observability/compose.yaml up -d
# Open Grafana at http://localhost:3000, from this machine only. The user is admin, the password GRAFANA_PASSWORD in
# .env.
x-watched: &watched
  # This port can be reached from the network "inside" only.
  Telemetry__MetricsAddress: http://*:9464
  Telemetry__JsonLogs: "true"
  OTEL_EXPORTER_OTLP_ENDPOINT: http://collector:4317
  # Record one trace in twenty.
  OTEL_TRACES_SAMPLER: parentbased_traceidratio
  OTEL_TRACES_SAMPLER_ARG: "0.05"

x-tool: &tool
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 512
  mem_limit: 512m
  networks: [inside]
  tmpfs: [/tmp]

services:
  gateway: { environment: *watched }
  ingestion: { environment: *watched }
  storage: { environment: *watched }
  search: { environment: *watched }
  rendering: { environment: *watched }
  newsroom: { environment: *watched }
  audience: { environment: *watched }
  transcoder: { environment: *watched }

  collector:
    <<: *tool
    image: ${COLLECTOR_IMAGE:-otel/opentelemetry-collector-contrib:0.162.0}
    command: [--config=/etc/collector/collector.yaml]
    volumes: ["./deploy/observability/collector:/etc/collector:ro"]

  prometheus:
    <<: *tool
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.13.5}
    command: [--config.file=/etc/prometheus/prometheus.yaml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=60d]
    environment:
      SITE_ADDRESS: ${Site__Address:-${BROADSHEET_ADDRESS:-http://localhost:${BROADSHEET_PORT:-8080}}}
    volumes: ["./deploy/observability/prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]

  alertmanager:
    <<: *tool
    image: ${ALERTMANAGER_IMAGE:-prom/alertmanager:v0.35.1}
    command: [--config.file=/etc/alertmanager/alertmanager.yaml, --storage.path=/alertmanager]
    # Alertmanager sends messages through the internet.
    networks: [inside, edge]
    volumes: ["./deploy/observability/alertmanager:/etc/alertmanager:ro", "alertmanager:/alertmanager"]

  loki:
    <<: *tool
    image: ${LOKI_IMAGE:-grafana/loki:3.7.11}
    command: [-config.file=/etc/loki/loki.yaml]
    volumes: ["./deploy/observability/loki:/etc/loki:ro", "loki:/loki"]

  tempo:
    <<: *tool
    image: ${TEMPO_IMAGE:-grafana/tempo:2.10.10}
    command: [-config.file=/etc/tempo/tempo.yaml]
    volumes: ["./deploy/observability/tempo:/etc/tempo:ro", "tempo:/var/tempo"]

  grafana:
    <<: *tool
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.4.16}
    networks: [inside, edge]
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?add GRAFANA_PASSWORD to the file .env}
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    volumes:
      - ./deploy/observability/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/observability/grafana/dashboards:/etc/grafana/broadsheet:ro
      - grafana:/var/lib/grafana

volumes:
  prometheus:
  alertmanager:
  loki:
  tempo:
  grafana:
