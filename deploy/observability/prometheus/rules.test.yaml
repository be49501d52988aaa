# For each alert, a test in which it fires and a test in which it does not. Run: promtool test rules *.test.yaml
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: "PagesFail fires: a tenth of the pages fail for ten minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="200"}', values: '0+900x60' }
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="503"}', values: '0x50 100+100x10' }
    alert_rule_test:
      - alertname: PagesFail
        eval_time: 60m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/readers.md#pagesfail
              runbook_url: https://news.example/newsroom/help/runbooks/readers#pagesfail
              summary: '1.818% of the pages fail; 0.05 % are allowed'
  - name: "PagesFail stays quiet: one page in five thousand fails"
    interval: 1m
    input_series:
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="200"}', values: '0+5000x60' }
      - { series: 'broadsheet_gateway_pages_total{http_response_status_code="503"}', values: '0+1x60' }
    alert_rule_test:
      - alertname: PagesFail
        eval_time: 60m
  - name: "ArticlesLate fires: every second article is late for ten minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_article_delay_seconds_count{step="visible"}', values: '0+1x60' }
      - { series: 'broadsheet_article_delay_seconds_bucket{step="visible",le="1"}', values: '0+1x50 50 51 51 52 52 53 53 54 54 55' }
    alert_rule_test:
      - alertname: ArticlesLate
        eval_time: 60m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#articleslate
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#articleslate
              summary: '8.333% of the articles are visible only after more than a second; 1 % are allowed'
  - name: "ArticlesLate stays quiet: one late article in a quiet hour"
    interval: 1m
    input_series:
      - { series: 'broadsheet_article_delay_seconds_count{step="visible"}', values: '0x55 1 1 1 1 1' }
      - { series: 'broadsheet_article_delay_seconds_bucket{step="visible",le="1"}', values: '0x60' }
    alert_rule_test:
      - alertname: ArticlesLate
        eval_time: 60m
  - name: "ArticlesUnanswered fires: an article waits for six minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_oldest_age_seconds{state="waiting"}', values: '0+60x7' }
    alert_rule_test:
      - alertname: ArticlesUnanswered
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#articlesunanswered
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#articlesunanswered
              summary: 'An accepted article has waited for Storage for 7m 0s'
  - name: "ArticlesUnanswered stays quiet: articles wait for a minute at most"
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_oldest_age_seconds{state="waiting"}', values: '0 60 0 60 0 60 0 60' }
    alert_rule_test:
      - alertname: ArticlesUnanswered
        eval_time: 7m
  - name: "ArticlesUnannounced fires: an article waits for six minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_oldest_age_seconds{state="unannounced"}', values: '0+60x7' }
    alert_rule_test:
      - alertname: ArticlesUnannounced
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#articlesunannounced
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#articlesunannounced
              summary: 'A stored article has waited to be announced for 7m 0s'
  - name: "ArticlesUnannounced stays quiet: an article waits for Storage, which is another alert"
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_oldest_age_seconds{state="waiting"}', values: '0+60x7' }
      - { series: 'broadsheet_articles_oldest_age_seconds{state="unannounced"}', values: '0x7' }
    alert_rule_test:
      - alertname: ArticlesUnannounced
        eval_time: 7m
  - name: "ReleasesWaiting fires: a story is held back for two minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_release_wait_seconds{instance="a"}', values: '0 60 120' }
    alert_rule_test:
      - alertname: ReleasesWaiting
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#releaseswaiting
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#releaseswaiting
              summary: 'A scheduled story has been held back past its time for 2m 0s'
  - name: "ReleasesWaiting stays quiet: stories wait for a restart of Ingestion"
    interval: 1m
    input_series:
      - { series: 'broadsheet_release_wait_seconds{instance="a"}', values: '0 20 15 0' }
    alert_rule_test:
      - alertname: ReleasesWaiting
        eval_time: 2m
  - name: "PagesBehind fires: the pages get no news for seven minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_newest_time_seconds{place="storage"}', values: '0+60x10' }
      - { series: 'broadsheet_articles_newest_time_seconds{place="pages"}', values: '0 60 120 120x7' }
    alert_rule_test:
      - alertname: PagesBehind
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#pagesbehind
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#pagesbehind
              summary: 'The pages lack the news of the last 8m 0s'
  - name: "PagesBehind stays quiet: the pages follow at once"
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_newest_time_seconds{place="storage"}', values: '0+60x10' }
      - { series: 'broadsheet_articles_newest_time_seconds{place="pages"}', values: '0+60x10' }
    alert_rule_test:
      - alertname: PagesBehind
        eval_time: 10m
  - name: "SearchBehind fires: one of two indexes stands still"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_newest_time_seconds{place="storage"}', values: '0+60x30' }
      - { series: 'broadsheet_articles_newest_time_seconds{place="index",instance="a"}', values: '0+60x30' }
      - { series: 'broadsheet_articles_newest_time_seconds{place="index",instance="b"}', values: '0x30' }
    alert_rule_test:
      - alertname: SearchBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#searchbehind
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#searchbehind
              summary: 'A search index lacks the news of the last 30m 0s'
  - name: "SearchBehind stays quiet: an index catches up within ten minutes"
    interval: 1m
    input_series:
      - { series: 'broadsheet_articles_newest_time_seconds{place="storage"}', values: '0+60x30' }
      - { series: 'broadsheet_articles_newest_time_seconds{place="index"}', values: '0x10 600+60x20' }
    alert_rule_test:
      - alertname: SearchBehind
        eval_time: 30m
  - name: "MessagesFailed fires: a message waits for an operator"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_messages_failed{consumer="store-article"}', values: '0 1 1 1' }
    alert_rule_test:
      - alertname: MessagesFailed
        eval_time: 3m
        exp_alerts:
          - exp_labels: { consumer: store-article, severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#messagesfailed
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#messagesfailed
              summary: 'store-article has given up 1 messages; they wait for you'
  - name: "MessagesFailed stays quiet: all messages were sent again"
    interval: 1m
    input_series:
      - { series: 'broadsheet_messages_failed{consumer="store-article"}', values: '0 1 0 0' }
    alert_rule_test:
      - alertname: MessagesFailed
        eval_time: 3m
  - name: "WebhooksBehind fires: a receiver is down for half an hour"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: broadsheet_webhooks_oldest_age_seconds, values: '0+60x30' }
    alert_rule_test:
      - alertname: WebhooksBehind
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#webhooksbehind
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#webhooksbehind
              summary: "A webhook's message has waited for 30m 0s"
  - name: "WebhooksBehind stays quiet: a receiver is back after ten minutes"
    interval: 1m
    input_series:
      - { series: broadsheet_webhooks_oldest_age_seconds, values: '0+60x10 0x20' }
    alert_rule_test:
      - alertname: WebhooksBehind
        eval_time: 30m
  - name: "SourcesBroken fires: three of ten sources fail"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_sources{state="ok"}', values: '7x40' }
      - { series: 'broadsheet_sources{state="failing"}', values: '2x40' }
      - { series: 'broadsheet_sources{state="given_up"}', values: '1x40' }
      - { series: 'broadsheet_sources{state="paused"}', values: '4x40' }
    alert_rule_test:
      - alertname: SourcesBroken
        eval_time: 40m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#sourcesbroken
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#sourcesbroken
              summary: '30% of the sources cannot be read'
  - name: "SourcesBroken stays quiet: one of ten fails, and some are paused by hand"
    interval: 1m
    input_series:
      - { series: 'broadsheet_sources{state="ok"}', values: '9x40' }
      - { series: 'broadsheet_sources{state="failing"}', values: '1x40' }
      - { series: 'broadsheet_sources{state="paused"}', values: '9x40' }
    alert_rule_test:
      - alertname: SourcesBroken
        eval_time: 40m
  - name: "SourcesGivenUp fires: a feed is gone"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_sources{state="ok"}', values: '40x3' }
      - { series: 'broadsheet_sources{state="given_up"}', values: '0 1 1 1' }
    alert_rule_test:
      - alertname: SourcesGivenUp
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#sourcesgivenup
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#sourcesgivenup
              summary: '1 sources failed so often that they are no longer polled'
  - name: "SourcesGivenUp stays quiet: a feed fails and is tried again"
    interval: 1m
    input_series:
      - { series: 'broadsheet_sources{state="failing"}', values: '0 1 1 1' }
      - { series: 'broadsheet_sources{state="given_up"}', values: '0x3' }
    alert_rule_test:
      - alertname: SourcesGivenUp
        eval_time: 3m
  - name: "ReviewOverdue fires: an item waits for more than four hours"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_review_oldest_age_seconds{instance="a"}', values: '14400+60x6' }
    alert_rule_test:
      - alertname: ReviewOverdue
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/news-flow.md#reviewoverdue
              runbook_url: https://news.example/newsroom/help/runbooks/news-flow#reviewoverdue
              summary: 'An item has waited for review for 4h 6m 0s'
  - name: "ReviewOverdue stays quiet: many items wait, none for more than an hour"
    interval: 1m
    input_series:
      - { series: 'broadsheet_review_items{instance="a"}', values: '500x10' }
      - { series: 'broadsheet_review_oldest_age_seconds{instance="a"}', values: '3000+60x10' }
    alert_rule_test:
      - alertname: ReviewOverdue
        eval_time: 10m
  - name: "GatewayDown fires: the only gateway is gone"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'up{job="broadsheet",service="gateway",instance="a"}', values: '1 0 0 0' }
      - { series: 'up{job="broadsheet",service="storage",instance="b"}', values: '1 1 1 1' }
    alert_rule_test:
      - alertname: GatewayDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/machines.md#gatewaydown
              runbook_url: https://news.example/newsroom/help/runbooks/machines#gatewaydown
              summary: 'No gateway answers: readers see nothing'
  - name: "GatewayDown stays quiet: one of two gateways is gone"
    interval: 1m
    input_series:
      - { series: 'up{job="broadsheet",service="gateway",instance="a"}', values: '1 0 0 0' }
      - { series: 'up{job="broadsheet",service="gateway",instance="b"}', values: '1 1 1 1' }
    alert_rule_test:
      - alertname: GatewayDown
        eval_time: 3m
  - name: "ServiceDown fires: the only Storage is gone"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'up{job="broadsheet",service="storage",instance="a"}', values: '1 0 0 0' }
    alert_rule_test:
      - alertname: ServiceDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: { service: storage, severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/machines.md#servicedown
              runbook_url: https://news.example/newsroom/help/runbooks/machines#servicedown
              summary: 'No process of storage answers'
  - name: "ServiceDown stays quiet: one of two processes restarts"
    interval: 1m
    input_series:
      - { series: 'up{job="broadsheet",service="storage",instance="a"}', values: '1 0 0 0' }
      - { series: 'up{job="broadsheet",service="storage",instance="b"}', values: '1 1 1 1' }
    alert_rule_test:
      - alertname: ServiceDown
        eval_time: 3m
  - name: "BrokerUnreachable fires: no process is connected"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_bus_connected{instance="a"}', values: '1 0 0 0' }
      - { series: 'broadsheet_bus_connected{instance="b"}', values: '1 0 0 0' }
    alert_rule_test:
      - alertname: BrokerUnreachable
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/machines.md#brokerunreachable
              runbook_url: https://news.example/newsroom/help/runbooks/machines#brokerunreachable
              summary: 'No process is connected to a broker that delivers'
  - name: "BrokerUnreachable stays quiet: one process reconnects"
    interval: 1m
    input_series:
      - { series: 'broadsheet_bus_connected{instance="a"}', values: '1 0 0 0' }
      - { series: 'broadsheet_bus_connected{instance="b"}', values: '1 1 1 1' }
    alert_rule_test:
      - alertname: BrokerUnreachable
        eval_time: 3m
  - name: "DatabaseUnreachable fires: the database answers nobody"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_store_available{instance="a"}', values: '1 0 0 0' }
    alert_rule_test:
      - alertname: DatabaseUnreachable
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/machines.md#databaseunreachable
              runbook_url: https://news.example/newsroom/help/runbooks/machines#databaseunreachable
              summary: 'The database answers no process'
  - name: "DatabaseUnreachable stays quiet: it answers again after a minute"
    interval: 1m
    input_series:
      - { series: 'broadsheet_store_available{instance="a"}', values: '1 0 1 1' }
    alert_rule_test:
      - alertname: DatabaseUnreachable
        eval_time: 3m
  - name: "SearchEngineUnreachable fires: it answers nobody"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_search_engine_up{instance="a"}', values: '1 0 0 0 0' }
    alert_rule_test:
      - alertname: SearchEngineUnreachable
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/machines.md#searchengineunreachable
              runbook_url: https://news.example/newsroom/help/runbooks/machines#searchengineunreachable
              summary: 'No process of Search can use OpenSearch: readers cannot search'
  - name: "SearchEngineUnreachable stays quiet: another process reaches it"
    interval: 1m
    input_series:
      - { series: 'broadsheet_search_engine_up{instance="a"}', values: '1 0 0 0 0' }
      - { series: 'broadsheet_search_engine_up{instance="b"}', values: '1 1 1 1 1' }
    alert_rule_test:
      - alertname: SearchEngineUnreachable
        eval_time: 4m
  - name: "MediaStoreUnreachable fires: it answers nobody"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_media_store_up{instance="a"}', values: '1 0 0 0 0' }
    alert_rule_test:
      - alertname: MediaStoreUnreachable
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/machines.md#mediastoreunreachable
              runbook_url: https://news.example/newsroom/help/runbooks/machines#mediastoreunreachable
              summary: 'No process of Storage can use the S3 bucket: only cached pictures are served'
  - name: "MediaStoreUnreachable stays quiet: another process reaches it"
    interval: 1m
    input_series:
      - { series: 'broadsheet_media_store_up{instance="a"}', values: '1 0 0 0 0' }
      - { series: 'broadsheet_media_store_up{instance="b"}', values: '1 1 1 1 1' }
    alert_rule_test:
      - alertname: MediaStoreUnreachable
        eval_time: 4m
  - name: "DiskNearlyFull fires: 8 % are free"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_disk_free_bytes{instance="a",folder="/data"}', values: '8x3' }
      - { series: 'broadsheet_disk_size_bytes{instance="a",folder="/data"}', values: '100x3' }
    alert_rule_test:
      - alertname: DiskNearlyFull
        eval_time: 3m
        exp_alerts:
          - exp_labels: { folder: /data, instance: a, severity: ticket }
            exp_annotations:
              runbook: docs/runbooks/machines.md#disknearlyfull
              runbook_url: https://news.example/newsroom/help/runbooks/machines#disknearlyfull
              summary: 'The disk of /data on a has 8% left'
  - name: "DiskNearlyFull stays quiet: half is free"
    interval: 1m
    input_series:
      - { series: 'broadsheet_disk_free_bytes{instance="a",folder="/data"}', values: '50x3' }
      - { series: 'broadsheet_disk_size_bytes{instance="a",folder="/data"}', values: '100x3' }
    alert_rule_test:
      - alertname: DiskNearlyFull
        eval_time: 3m
  - name: "DiskFull fires: 1 % is free"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_disk_free_bytes{instance="a",folder="/data"}', values: '1x3' }
      - { series: 'broadsheet_disk_size_bytes{instance="a",folder="/data"}', values: '100x3' }
    alert_rule_test:
      - alertname: DiskFull
        eval_time: 3m
        exp_alerts:
          - exp_labels: { folder: /data, instance: a, severity: page }
            exp_annotations:
              runbook: docs/runbooks/machines.md#diskfull
              runbook_url: https://news.example/newsroom/help/runbooks/machines#diskfull
              summary: 'The disk of /data on a is full: articles are refused'
  - name: "DiskFull stays quiet: 8 % are free"
    interval: 1m
    input_series:
      - { series: 'broadsheet_disk_free_bytes{instance="a",folder="/data"}', values: '8x3' }
      - { series: 'broadsheet_disk_size_bytes{instance="a",folder="/data"}', values: '100x3' }
    alert_rule_test:
      - alertname: DiskFull
        eval_time: 3m
  - name: "CdnPurgeFailing fires: purges fail for six minutes"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_cdn_failing{instance="a"}', values: '1x6' }
    alert_rule_test:
      - alertname: CdnPurgeFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              runbook: docs/runbooks/machines.md#cdnpurgefailing
              runbook_url: https://news.example/newsroom/help/runbooks/machines#cdnpurgefailing
              summary: 'The CDN is not purged: it may serve outdated or killed pages'
  - name: "CdnPurgeFailing stays quiet: a purge succeeds in between"
    interval: 1m
    input_series:
      - { series: 'broadsheet_cdn_failing{instance="a"}', values: '1 1 1 0 1 1 1' }
    alert_rule_test:
      - alertname: CdnPurgeFailing
        eval_time: 6m
  - name: "OutsideServiceFailing fires: one process has a wrong relay password and a wrong Stripe key"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_outside_service_up{instance="a",name="mail-relay"}', values: '0x6' }
      - { series: 'broadsheet_outside_service_up{instance="b",name="mail-relay"}', values: '1x6' }
      - { series: 'broadsheet_outside_service_up{instance="a",name="stripe"}', values: '0x6' }
    alert_rule_test:
      - alertname: OutsideServiceFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: ticket, name: mail-relay }
            exp_annotations:
              runbook: docs/runbooks/machines.md#outsideservicefailing
              runbook_url: https://news.example/newsroom/help/runbooks/machines#outsideservicefailing
              summary: 'The outside service mail-relay is failing: broadsheet doctor has the remedy'
          - exp_labels: { severity: ticket, name: stripe }
            exp_annotations:
              runbook: docs/runbooks/machines.md#outsideservicefailing
              runbook_url: https://news.example/newsroom/help/runbooks/machines#outsideservicefailing
              summary: 'The outside service stripe is failing: broadsheet doctor has the remedy'
  - name: "OutsideServiceFailing stays quiet: a short outage, and one with an alert of its own"
    interval: 1m
    input_series:
      - { series: 'broadsheet_outside_service_up{instance="a",name="stripe"}', values: '1 1 1 0 0 0 0' }
      - { series: 'broadsheet_outside_service_up{instance="a",name="cdn"}', values: '0x6' }
    alert_rule_test:
      - alertname: OutsideServiceFailing
        eval_time: 6m
  - name: "JobFailing fires: a job fails every minute"
    external_labels: { site: "https://news.example" }
    interval: 1m
    input_series:
      - { series: 'broadsheet_job_failures{instance="a",job_name="digests"}', values: '0+1x21' }
    alert_rule_test:
      - alertname: JobFailing
        eval_time: 21m
        exp_alerts:
          - exp_labels: { severity: ticket, job_name: digests }
            exp_annotations:
              runbook: docs/runbooks/machines.md#jobfailing
              runbook_url: https://news.example/newsroom/help/runbooks/machines#jobfailing
              summary: 'The job digests keeps failing'
  - name: "JobFailing stays quiet: the job recovers"
    interval: 1m
    input_series:
      - { series: 'broadsheet_job_failures{instance="a",job_name="digests"}', values: '0+1x15 0x6' }
    alert_rule_test:
      - alertname: JobFailing
        eval_time: 21m
