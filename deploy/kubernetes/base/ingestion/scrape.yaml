scrape_configs:
  - job_name: ingestion
    dns_sd_configs: [{ names: [metrics-ingestion], type: A, port: 9464, refresh_interval: 15s }]
    relabel_configs:
      - { target_label: job, replacement: broadsheet }
      - { target_label: service, replacement: ingestion }
