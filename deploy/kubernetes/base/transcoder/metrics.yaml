# Only a site with deploy/observability gets this Service. Its name resolves to the addresses of all pods.
apiVersion: v1
kind: Service
metadata:
  name: metrics-transcoder
  labels: { app.kubernetes.io/component: observability }
  annotations: { config.kubernetes.io/local-config: "true" }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: transcoder }
  ports: [{ name: metrics, port: 9464, protocol: TCP }]
