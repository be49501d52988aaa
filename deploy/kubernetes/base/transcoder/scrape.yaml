scrape_configs:
  - job_name: transcoder
    dns_sd_configs: [{ names: [metrics-transcoder], type: A, port: 9464, refresh_interval: 15s }]
    relabel_configs:
      - { target_label: job, replacement: broadsheet }
      - { target_label: service, replacement: transcoder }
