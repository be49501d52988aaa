# Builds the manual as a website, into the folder site:
#   pip install mkdocs==1.6.1 mkdocs-material==9.7.1
#   mkdocs build    (or mkdocs serve, for a preview)
site_name: Broadsheet
strict: true
theme:
  name: material
  # Pages load nothing from other hosts.
  font: false
  features: [content.code.copy, search.highlight]
markdown_extensions:
  - pymdownx.superfences
  - toc: { permalink: true }
validation:
  anchors: warn
  # The API's pages, the upgrade notes and the runbooks are reached through their indexes.
  nav: { omitted_files: ignore }
exclude_docs: |
  /decisions/
  /internals/
  /architecture.md
  /dependencies.md
  /screenshots
  /update
# docs/update writes the rest from the index, docs/README.md.
nav:
  - README.md
  - Get started:
      - get-started/tutorial.md
      - get-started/concepts.md
      - get-started/make-a-theme.md
  - Write and publish:
      - editors/newsroom.md
      - editors/calendar.md
      - editors/writing.md
      - editors/publishing.md
      - editors/fronts.md
      - editors/wire-inbox.md
      - editors/media-library.md
      - editors/video-and-audio.md
      - editors/newsletters.md
      - editors/social-posts.md
      - editors/paywall.md
      - editors/comments.md
      - editors/translations.md
      - editors/sections-topics-authors.md
      - editors/static-pages.md
      - editors/overview-dashboard.md
  - Run your publication:
      - administrators/site-settings.md
      - administrators/languages.md
      - administrators/remove-samples.md
      - administrators/people-and-sign-in.md
      - administrators/mail.md
      - administrators/newsletters.md
      - administrators/members.md
      - administrators/legal-pages.md
      - administrators/comments.md
      - administrators/sponsors.md
      - administrators/social-accounts.md
      - administrators/sources.md
      - administrators/review-policies.md
      - administrators/other-services.md
      - administrators/redirects.md
      - administrators/import-wordpress-ghost.md
      - administrators/move-members.md
      - administrators/export.md
  - Install and operate:
      - sizing.md
      - deployment/install.md
      - deployment/compose.md
      - deployment/kubernetes.md
      - deployment/kubernetes-production.md
      - deployment/https.md
      - deployment/command-line.md
      - deployment/mail.md
      - deployment/connections.md
      - deployment/transcoder.md
      - deployment/backups.md
      - deployment/restore.md
      - upgrading.md
      - deployment/staging.md
      - deployment/change-domain.md
      - deployment/monitoring.md
      - runbooks/README.md
      - runbooks/lost-data.md
      - deployment/scaling.md
      - deployment/cdn.md
      - deployment/mirrors.md
      - deployment/picture-storage.md
      - deployment/opensearch.md
  - Integrate:
      - api/README.md
      - api/authentication.md
      - api/conventions.md
      - api/articles.md
      - api/media.md
      - api/webhooks.md
      - api/feeds.md
  - Rules and formats:
      - reference/limits.md
      - reference/personal-data.md
      - reference/erasure.md
      - reference/newsletters.md
      - reference/members.md
      - reference/paywall.md
      - reference/ingestion-rules.md
      - reference/review-rules.md
      - reference/wordpress-ghost-mapping.md
      - reference/article-fields.md
      - reference/redirects.md
      - reference/publication.md
      - reference/themes.md
      - reference/theme-design.md
      - reference/backup-rules.md
      - reference/outages.md
      - reference/open-pages.md
      - reference/support.md
  - Reference:
      - settings.md
      - reference/commands.md
      - reference/api/README.md
      - reference/metrics.md
      - reference/theme-variables.md
