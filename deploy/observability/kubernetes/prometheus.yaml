global:
  scrape_interval: 15s
  evaluation_interval: 15s
  # Alerts link to the runbooks in the site's help.
  external_labels: { site: "${SITE_ADDRESS}" }
rule_files: [rules.yaml]
alerting:
  alertmanagers:
    - static_configs: [{ targets: ["alertmanager:9093"] }]
# The scrape.yaml of each service in deploy/kubernetes/base. They find the pods by DNS, so Prometheus needs no access to
# the cluster's API.
scrape_config_files: [/etc/scrape-targets/*.yaml]
