# Each service's component adds its name to these lists, and replacements copy them into policies and certificates.
# Policies select pods by name: with a new label instead, they would cut off the old pods during a rolling update.
apiVersion: broadsheet/v1
kind: ServiceNames
metadata:
  name: services
  # Kustomize does not output an object with this annotation.
  annotations: { config.kubernetes.io/local-config: "true" }
# Every service uses the broker, is monitored, calls Ingestion and is called by it.
all: []
# The gateway calls these. ../tls finds them, and the Transcoder, by the label broadsheet/role=backend.
backends: []
# These reach MongoDB. Their workloads have the label broadsheet/database=true, by which overlays set its secret.
databaseClients: []
