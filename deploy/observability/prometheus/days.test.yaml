# Like rules.test.yaml, for alerts with windows of days.
rule_files: [rules.yaml]
evaluation_interval: 30m
tests:
  - name: "PagesFailNowAndThen fires: one page in a thousand fails for three days"
    external_labels: { site: "https://news.example" }
    interval: 30m
    input_series:
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="200"}', values: '0+100000x150' }
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="503"}', values: '0+100x150' }
    alert_rule_test:
      - alertname: PagesFailNowAndThen
        eval_time: 73h
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/readers.md#pagesfailnowandthen
              runbook_url: https://news.example/newsroom/help/runbooks/readers#pagesfailnowandthen
              summary: '0.0999% of the pages have failed for three days; 0.05 % are allowed'
  - name: "PagesFailNowAndThen stays quiet: one page in five thousand fails"
    interval: 30m
    input_series:
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="200"}', values: '0+100000x150' }
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="503"}', values: '0+20x150' }
    alert_rule_test:
      - alertname: PagesFailNowAndThen
        eval_time: 73h
  - name: "ArticlesLateNowAndThen fires: one article in fifty is late for three days"
    external_labels: { site: "https://news.example" }
    interval: 30m
    input_series:
      - { series: 'broadsheet_article_delay_seconds_count{step="visible"}', values: '0+50x150' }
      - { series: 'broadsheet_article_delay_seconds_bucket{step="visible",le="1"}', values: '0+49x150' }
    alert_rule_test:
      - alertname: ArticlesLateNowAndThen
        eval_time: 73h
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#articleslatenowandthen
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#articleslatenowandthen
              summary: '2% of the articles of three days were visible only after more than a second; 1 % are allowed'
  - name: "ArticlesLateNowAndThen stays quiet: one article in two hundred is late"
    interval: 30m
    input_series:
      - { series: 'broadsheet_article_delay_seconds_count{step="visible"}', values: '0+200x150' }
      - { series: 'broadsheet_article_delay_seconds_bucket{step="visible",le="1"}', values: '0+199x150' }
    alert_rule_test:
      - alertname: ArticlesLateNowAndThen
        eval_time: 73h
  - name: "BackupOld fires: the last backup is 27 hours old"
    external_labels: { site: "https://news.example" }
    interval: 30m
    input_series:
      - { series: 'broadsheet_backup_time_seconds', values: '0x60' }
    alert_rule_test:
      - alertname: BackupOld
        eval_time: 27h
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/machines.md#backupold
              runbook_url: https://news.example/newsroom/help/runbooks/machines#backupold
              summary: 'The last backup is 1d 3h 0m 0s old'
  - name: "BackupOld stays quiet: there is a backup every day"
    interval: 30m
    input_series:
      - { series: 'broadsheet_backup_time_seconds', values: '0x48 86400x12' }
    alert_rule_test:
      - alertname: BackupOld
        eval_time: 27h
  - name: "BackupMissing fires: a site is 27 hours old and has never had a backup"
    external_labels: { site: "https://news.example" }
    interval: 30m
    input_series:
      - { series: 'broadsheet_backup_tracking_start_seconds{instance="a"}', values: '0x60' }
      - { series: 'broadsheet_backup_tracking_start_seconds{instance="b"}', values: '0x60' }
    alert_rule_test:
      - alertname: BackupMissing
        eval_time: 25h
      - alertname: BackupMissing
        eval_time: 27h
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/machines.md#backupmissing
              runbook_url: https://news.example/newsroom/help/runbooks/machines#backupmissing
              summary: 'The site has had no backup in 1d 3h 0m 0s'
  - name: "BackupMissing stays quiet: another process knows of a backup"
    interval: 30m
    input_series:
      - { series: 'broadsheet_backup_tracking_start_seconds{instance="a"}', values: '0x60' }
      - { series: 'broadsheet_backup_time_seconds{instance="b"}', values: '_x10 18000x50' }
    alert_rule_test:
      - alertname: BackupMissing
        eval_time: 27h
