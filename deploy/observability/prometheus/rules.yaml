# Service level objectives, and alerts.
#
# "severity: page" means that readers or articles suffer now, and somebody must act at once. "severity: ticket" can wait
# for the morning. The objectives use burn rates (Site Reliability Workbook, chapter 5). An alert pages when errors are
# 14.4 times as frequent as the objective allows, which uses up a month's errors in two days, or 6 times, which takes
# five days. At the allowed rate itself it is a ticket. Each alert has a long and a short window, so that it ends soon
# after its cause. Every alert has a test in rules.test.yaml and a runbook: runbook_url leads to it in the site's
# help, and runbook names its file, for when the site is down. The external label "site" is the site's URL.
groups:
  # 99.95 % of the requests for pages are answered without a server error.
  - name: pages
    rules:
      - record: broadsheet:page_errors:ratio_rate5m
        expr: |-
          (sum(rate(broadsheet_gateway_pages_total{http_response_status_code=~"5.."}[5m])) or vector(0))
            / sum(rate(broadsheet_gateway_pages_total[5m]))
      - record: broadsheet:page_errors:ratio_rate30m
        expr: |-
          (sum(rate(broadsheet_gateway_pages_total{http_response_status_code=~"5.."}[30m])) or vector(0))
            / sum(rate(broadsheet_gateway_pages_total[30m]))
      - record: broadsheet:page_errors:ratio_rate1h
        expr: |-
          (sum(rate(broadsheet_gateway_pages_total{http_response_status_code=~"5.."}[1h])) or vector(0))
            / sum(rate(broadsheet_gateway_pages_total[1h]))
      - record: broadsheet:page_errors:ratio_rate6h
        expr: |-
          (sum(rate(broadsheet_gateway_pages_total{http_response_status_code=~"5.."}[6h])) or vector(0))
            / sum(rate(broadsheet_gateway_pages_total[6h]))
      - record: broadsheet:page_errors:ratio_rate3d
        expr: |-
          (sum(rate(broadsheet_gateway_pages_total{http_response_status_code=~"5.."}[3d])) or vector(0))
            / sum(rate(broadsheet_gateway_pages_total[3d]))
      - alert: PagesFail
        expr: |-
          (broadsheet:page_errors:ratio_rate1h > 14.4 * 0.0005 and broadsheet:page_errors:ratio_rate5m > 14.4 * 0.0005)
            or (broadsheet:page_errors:ratio_rate6h > 6 * 0.0005 and broadsheet:page_errors:ratio_rate30m > 6 * 0.0005)
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the pages fail; 0.05 % are allowed"
          runbook: docs/runbooks/readers.md#pagesfail
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/readers#pagesfail"
      - alert: PagesFailNowAndThen
        expr: broadsheet:page_errors:ratio_rate3d > 0.0005 and broadsheet:page_errors:ratio_rate6h > 0.0005
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the pages have failed for three days; 0.05 % are allowed"
          runbook: docs/runbooks/readers.md#pagesfailnowandthen
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/readers#pagesfailnowandthen"

  # 99 % of the articles are visible within a second after they were stored.
  - name: visibility
    rules:
      - record: broadsheet:late_articles:ratio_rate5m
        expr: |-
          1 - sum(rate(broadsheet_article_delay_seconds_bucket{step="visible",le=~"1(\\.0)?"}[5m]))
            / sum(rate(broadsheet_article_delay_seconds_count{step="visible"}[5m]))
      - record: broadsheet:late_articles:ratio_rate30m
        expr: |-
          1 - sum(rate(broadsheet_article_delay_seconds_bucket{step="visible",le=~"1(\\.0)?"}[30m]))
            / sum(rate(broadsheet_article_delay_seconds_count{step="visible"}[30m]))
      - record: broadsheet:late_articles:ratio_rate1h
        expr: |-
          1 - sum(rate(broadsheet_article_delay_seconds_bucket{step="visible",le=~"1(\\.0)?"}[1h]))
            / sum(rate(broadsheet_article_delay_seconds_count{step="visible"}[1h]))
      - record: broadsheet:late_articles:ratio_rate6h
        expr: |-
          1 - sum(rate(broadsheet_article_delay_seconds_bucket{step="visible",le=~"1(\\.0)?"}[6h]))
            / sum(rate(broadsheet_article_delay_seconds_count{step="visible"}[6h]))
      - record: broadsheet:late_articles:ratio_rate3d
        expr: |-
          1 - sum(rate(broadsheet_article_delay_seconds_bucket{step="visible",le=~"1(\\.0)?"}[3d]))
            / sum(rate(broadsheet_article_delay_seconds_count{step="visible"}[3d]))
      # The last condition: of a few articles, one late one would already be a large share.
      - alert: ArticlesLate
        expr: |-
          (
            (broadsheet:late_articles:ratio_rate1h > 14.4 * 0.01 and broadsheet:late_articles:ratio_rate5m > 14.4 * 0.01)
              or (broadsheet:late_articles:ratio_rate6h > 6 * 0.01 and broadsheet:late_articles:ratio_rate30m > 6 * 0.01)
          )
          and sum(increase(broadsheet_article_delay_seconds_count{step="visible"}[1h])) > 20
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the articles are visible only after more than a second; 1 % are allowed"
          runbook: docs/runbooks/news-flow.md#articleslate
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#articleslate"
      - alert: ArticlesLateNowAndThen
        expr: |-
          broadsheet:late_articles:ratio_rate3d > 0.01 and broadsheet:late_articles:ratio_rate6h > 0.01
            and sum(increase(broadsheet_article_delay_seconds_count{step="visible"}[3d])) > 100
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the articles of three days were visible only after more than a second; 1 % are allowed"
          runbook: docs/runbooks/news-flow.md#articleslatenowandthen
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#articleslatenowandthen"

  - name: news-flow
    rules:
      - alert: ArticlesUnanswered
        expr: max(broadsheet_articles_oldest_age_seconds{state="waiting"}) > 300
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "An accepted article has waited for Storage for {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#articlesunanswered
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#articlesunanswered"
      - alert: ArticlesUnannounced
        expr: max(broadsheet_articles_oldest_age_seconds{state="unannounced"}) > 300
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "A stored article has waited to be announced for {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#articlesunannounced
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#articlesunannounced"
      - alert: ReleasesWaiting
        expr: max(broadsheet_release_wait_seconds) > 30
        for: 30s
        labels: { severity: page }
        annotations:
          summary: "A scheduled story has been held back past its time for {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#releaseswaiting
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#releaseswaiting"
      - alert: PagesBehind
        expr: |-
          max(broadsheet_articles_newest_time_seconds{place="storage"})
            - max(broadsheet_articles_newest_time_seconds{place="pages"}) > 60
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "The pages lack the news of the last {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#pagesbehind
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#pagesbehind"
      # Each process of Search has an index of its own.
      - alert: SearchBehind
        expr: |-
          max(broadsheet_articles_newest_time_seconds{place="storage"})
            - min(broadsheet_articles_newest_time_seconds{place="index"}) > 60
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "A search index lacks the news of the last {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#searchbehind
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#searchbehind"
      - alert: MessagesFailed
        expr: max by (consumer) (broadsheet_messages_failed) > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.consumer }} has given up {{ $value }} messages; they wait for you"
          runbook: docs/runbooks/news-flow.md#messagesfailed
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#messagesfailed"
      - alert: WebhooksBehind
        expr: max(broadsheet_webhooks_oldest_age_seconds) > 900
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "A webhook's message has waited for {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#webhooksbehind
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#webhooksbehind"
      - alert: SourcesBroken
        expr: |-
          sum(max by (state) (broadsheet_sources{state=~"failing|given_up"})) / sum(max by (state) (broadsheet_sources{state!="paused"})) > 0.2
            and sum(max by (state) (broadsheet_sources{state!="paused"})) >= 5
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the sources cannot be read"
          runbook: docs/runbooks/news-flow.md#sourcesbroken
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#sourcesbroken"
      # These sources are not polled any more. An operator has to correct or remove them.
      - alert: SourcesGivenUp
        expr: max(broadsheet_sources{state="given_up"}) > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} sources failed so often that they are no longer polled"
          runbook: docs/runbooks/news-flow.md#sourcesgivenup
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#sourcesgivenup"
      - alert: ReviewOverdue
        expr: max(broadsheet_review_oldest_age_seconds) > 4 * 3600
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "An item has waited for review for {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/news-flow.md#reviewoverdue
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/news-flow#reviewoverdue"

  - name: machines
    rules:
      - alert: GatewayDown
        expr: (sum(up{job="broadsheet",service=~"gateway|all-in-one"}) or vector(0)) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "No gateway answers: readers see nothing"
          runbook: docs/runbooks/machines.md#gatewaydown
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#gatewaydown"
      - alert: ServiceDown
        expr: sum by (service) (up{job="broadsheet",service!~"gateway|all-in-one"}) == 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "No process of {{ $labels.service }} answers"
          runbook: docs/runbooks/machines.md#servicedown
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#servicedown"
      - alert: BrokerUnreachable
        expr: max(broadsheet_bus_connected) == 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "No process is connected to a broker that delivers"
          runbook: docs/runbooks/machines.md#brokerunreachable
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#brokerunreachable"
      - alert: DatabaseUnreachable
        expr: max(broadsheet_store_available) == 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "The database answers no process"
          runbook: docs/runbooks/machines.md#databaseunreachable
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#databaseunreachable"
      - alert: SearchEngineUnreachable
        expr: max(broadsheet_search_engine_up) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No process of Search can use OpenSearch: readers cannot search"
          runbook: docs/runbooks/machines.md#searchengineunreachable
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#searchengineunreachable"
      - alert: MediaStoreUnreachable
        expr: max(broadsheet_media_store_up) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No process of Storage can use the S3 bucket: only cached pictures are served"
          runbook: docs/runbooks/machines.md#mediastoreunreachable
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#mediastoreunreachable"
      - alert: CdnPurgeFailing
        expr: max(broadsheet_cdn_failing) == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "The CDN is not purged: it may serve outdated or killed pages"
          runbook: docs/runbooks/machines.md#cdnpurgefailing
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#cdnpurgefailing"
      - alert: OutsideServiceFailing
        # The three above have alerts of their own.
        expr: min by (name) (broadsheet_outside_service_up{name!~"cdn|media|opensearch"}) == 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The outside service {{ $labels.name }} is failing: broadsheet doctor has the remedy"
          runbook: docs/runbooks/machines.md#outsideservicefailing
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#outsideservicefailing"
      - alert: JobFailing
        expr: max by (job_name) (broadsheet_job_failures) >= 5
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The job {{ $labels.job_name }} keeps failing"
          runbook: docs/runbooks/machines.md#jobfailing
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#jobfailing"
      - alert: DiskNearlyFull
        expr: min by (instance, folder) (broadsheet_disk_free_bytes / broadsheet_disk_size_bytes) < 0.1
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "The disk of {{ $labels.folder }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left"
          runbook: docs/runbooks/machines.md#disknearlyfull
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#disknearlyfull"
      - alert: DiskFull
        expr: min by (instance, folder) (broadsheet_disk_free_bytes / broadsheet_disk_size_bytes) < 0.02
        labels: { severity: page }
        annotations:
          summary: "The disk of {{ $labels.folder }} on {{ $labels.instance }} is full: articles are refused"
          runbook: docs/runbooks/machines.md#diskfull
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#diskfull"
      - alert: BackupOld
        expr: time() - max(broadsheet_backup_time_seconds) > 26 * 3600
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The last backup is {{ $value | humanizeDuration }} old"
          runbook: docs/runbooks/machines.md#backupold
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#backupold"
      - alert: BackupMissing
        # A new site has as long for its first backup as any site has for the next one.
        expr: |
          time() - min(broadsheet_backup_tracking_start_seconds) > 26 * 3600
          unless max(broadsheet_backup_time_seconds)
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The site has had no backup in {{ $value | humanizeDuration }}"
          runbook: docs/runbooks/machines.md#backupmissing
          runbook_url: "{{ $externalLabels.site }}/newsroom/help/runbooks/machines#backupmissing"
