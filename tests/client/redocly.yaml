extends: [recommended-strict]
telemetry: "off"
rules:
  # The licence of a site's content is its publisher's matter.
  info-license: "off"
  info-license-strict: "off"
  tag-description: "off"
  # Health checks have no such response.
  operation-4xx-response: "off"
  # Schema names of earlier releases stay for generated clients.
  no-unused-components: "off"
