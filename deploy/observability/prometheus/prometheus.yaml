global:
  scrape_interval: 15s
  evaluation_interval: 15s
  # Alerts link to the runbooks in the site's help.
  external_labels: { site: "${SITE_ADDRESS}" }
rule_files: [rules.yaml]
alerting:
  alertmanagers:
    - static_configs: [{ targets: ["alertmanager:9093"] }]
scrape_configs:
  # Each name resolves to the addresses of all processes of the service.
  - job_name: broadsheet
    dns_sd_configs:
      - names: [gateway, ingestion, storage, search, rendering, newsroom, audience, transcoder]
        type: A
        port: 9464
        refresh_interval: 15s
    relabel_configs:
      - { source_labels: [__meta_dns_name], target_label: service }
