# One process of each tool, because the site works without them. pod.yaml has the common parts of their pods.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: collector
  labels: { app.kubernetes.io/name: collector, app.kubernetes.io/component: observability }
spec:
  serviceName: collector
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: collector } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: collector, app.kubernetes.io/component: observability }
    spec:
      containers:
        - name: tool
          image: otel/opentelemetry-collector-contrib:0.162.0
          args: ["--config=/etc/collector/collector.yaml"]
          ports: [{ name: otlp, containerPort: 4317, protocol: TCP }]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "1", memory: 512Mi, ephemeral-storage: 1Gi }
          livenessProbe: { tcpSocket: { port: otlp }, periodSeconds: 30, failureThreshold: 5 }
          volumeMounts:
            - { name: config, mountPath: /etc/collector, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: config, configMap: { name: collector } }
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
---
apiVersion: v1
kind: Service
metadata:
  name: collector
  labels: { app.kubernetes.io/component: observability }
spec:
  selector: { app.kubernetes.io/name: collector }
  ports: [{ name: otlp, port: 4317, targetPort: otlp, protocol: TCP }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: prometheus
  labels: { app.kubernetes.io/name: prometheus, app.kubernetes.io/component: observability }
spec:
  serviceName: prometheus
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: prometheus } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: prometheus, app.kubernetes.io/component: observability }
    spec:
      containers:
        - name: tool
          image: prom/prometheus:v3.13.5
          args: ["--config.file=/etc/prometheus/prometheus.yaml", "--storage.tsdb.path=/prometheus", "--storage.tsdb.retention.time=60d"]
          env:
            - name: SITE_ADDRESS
              valueFrom: { configMapKeyRef: { name: settings, key: Site__Address, optional: true } }
          ports: [{ name: http, containerPort: 9090, protocol: TCP }]
          resources:
            requests: { cpu: 100m, memory: 512Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "1", memory: 1Gi, ephemeral-storage: 1Gi }
          readinessProbe: { httpGet: { path: /-/ready, port: http } }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 30, failureThreshold: 5 }
          volumeMounts:
            - { name: config, mountPath: /etc/prometheus, readOnly: true }
            - { name: data, mountPath: /prometheus }
            - { name: tmp, mountPath: /tmp }
            - { name: targets, mountPath: /etc/scrape-targets, readOnly: true }
      volumes:
        - { name: config, configMap: { name: prometheus } }
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
        - { name: targets, configMap: { name: scrape-targets } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
---
apiVersion: v1
kind: Service
metadata:
  name: prometheus
  labels: { app.kubernetes.io/component: observability }
spec:
  selector: { app.kubernetes.io/name: prometheus }
  ports: [{ name: http, port: 9090, targetPort: http, protocol: TCP }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: alertmanager
  labels: { app.kubernetes.io/name: alertmanager, app.kubernetes.io/component: observability }
spec:
  serviceName: alertmanager
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: alertmanager } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: alertmanager, app.kubernetes.io/component: observability }
    spec:
      containers:
        - name: tool
          image: prom/alertmanager:v0.35.1
          args: ["--config.file=/etc/alertmanager/alertmanager.yaml", "--storage.path=/alertmanager"]
          ports: [{ name: http, containerPort: 9093, protocol: TCP }]
          resources:
            requests: { cpu: 20m, memory: 64Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "1", memory: 256Mi, ephemeral-storage: 1Gi }
          readinessProbe: { httpGet: { path: /-/ready, port: http } }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 30, failureThreshold: 5 }
          volumeMounts:
            - { name: config, mountPath: /etc/alertmanager, readOnly: true }
            - { name: data, mountPath: /alertmanager }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: config, configMap: { name: alertmanager } }
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata:
  name: alertmanager
  labels: { app.kubernetes.io/component: observability }
spec:
  selector: { app.kubernetes.io/name: alertmanager }
  ports: [{ name: http, port: 9093, targetPort: http, protocol: TCP }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: loki
  labels: { app.kubernetes.io/name: loki, app.kubernetes.io/component: observability }
spec:
  serviceName: loki
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: loki } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: loki, app.kubernetes.io/component: observability }
    spec:
      containers:
        - name: tool
          image: grafana/loki:3.7.11
          args: ["-config.file=/etc/loki/loki.yaml"]
          ports: [{ name: http, containerPort: 3100, protocol: TCP }]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "1", memory: 1Gi, ephemeral-storage: 1Gi }
          readinessProbe: { httpGet: { path: /ready, port: http } }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 30, failureThreshold: 5 }
          volumeMounts:
            - { name: config, mountPath: /etc/loki, readOnly: true }
            - { name: data, mountPath: /loki }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: config, configMap: { name: loki } }
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
---
apiVersion: v1
kind: Service
metadata:
  name: loki
  labels: { app.kubernetes.io/component: observability }
spec:
  selector: { app.kubernetes.io/name: loki }
  ports: [{ name: http, port: 3100, targetPort: http, protocol: TCP }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tempo
  labels: { app.kubernetes.io/name: tempo, app.kubernetes.io/component: observability }
spec:
  serviceName: tempo
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: tempo } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: tempo, app.kubernetes.io/component: observability }
    spec:
      containers:
        - name: tool
          image: grafana/tempo:2.10.10
          args: ["-config.file=/etc/tempo/tempo.yaml"]
          ports: [{ name: http, containerPort: 3200, protocol: TCP }, { name: otlp, containerPort: 4317, protocol: TCP }]
          resources:
            requests: { cpu: 100m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "1", memory: 1Gi, ephemeral-storage: 1Gi }
          readinessProbe: { httpGet: { path: /ready, port: http } }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 30, failureThreshold: 5 }
          volumeMounts:
            - { name: config, mountPath: /etc/tempo, readOnly: true }
            - { name: data, mountPath: /var/tempo }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: config, configMap: { name: tempo } }
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
---
apiVersion: v1
kind: Service
metadata:
  name: tempo
  labels: { app.kubernetes.io/component: observability }
spec:
  selector: { app.kubernetes.io/name: tempo }
  ports: [{ name: http, port: 3200, targetPort: http, protocol: TCP }, { name: otlp, port: 4317, targetPort: otlp, protocol: TCP }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: grafana
  labels: { app.kubernetes.io/name: grafana, app.kubernetes.io/component: observability }
spec:
  serviceName: grafana
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: grafana } }
  template:
    metadata:
      labels: { app.kubernetes.io/name: grafana, app.kubernetes.io/component: observability }
    spec:
      containers:
        - name: tool
          image: grafana/grafana:12.4.16
          ports: [{ name: http, containerPort: 3000, protocol: TCP }]
          resources:
            requests: { cpu: 50m, memory: 256Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "1", memory: 512Mi, ephemeral-storage: 1Gi }
          readinessProbe: { httpGet: { path: /api/health, port: http } }
          livenessProbe: { tcpSocket: { port: http }, periodSeconds: 30, failureThreshold: 5 }
          env:
            - { name: GF_SECURITY_ADMIN_PASSWORD__FILE, value: /run/secrets/grafana/password }
            - { name: GF_ANALYTICS_REPORTING_ENABLED, value: "false" }
            - { name: GF_ANALYTICS_CHECK_FOR_UPDATES, value: "false" }
            - { name: GF_PLUGINS_PREINSTALL_DISABLED, value: "true" }
          volumeMounts:
            - { name: password, mountPath: /run/secrets/grafana, readOnly: true }
            - { name: datasources, mountPath: /etc/grafana/provisioning/datasources, readOnly: true }
            - { name: providers, mountPath: /etc/grafana/provisioning/dashboards, readOnly: true }
            - { name: dashboards, mountPath: /etc/grafana/broadsheet, readOnly: true }
            - { name: data, mountPath: /var/lib/grafana }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: password, secret: { secretName: grafana } }
        - { name: datasources, configMap: { name: grafana-datasources } }
        - { name: providers, configMap: { name: grafana-providers } }
        - { name: dashboards, configMap: { name: grafana-dashboards } }
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata:
  name: grafana
  labels: { app.kubernetes.io/component: observability }
spec:
  selector: { app.kubernetes.io/name: grafana }
  ports: [{ name: http, port: 3000, targetPort: http, protocol: TCP }]
