apiVersion: apps/v1
kind: Deployment
metadata:
  name: all
spec:
  revisionHistoryLimit: 3
  template:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # preStop takes 5 s, draining 8 s, and unfinished requests and messages at most 25 s.
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # Spread the processes of one service over machines and zones.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/part-of: broadsheet } }
          matchLabelKeys: [app.kubernetes.io/name]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/part-of: broadsheet } }
          matchLabelKeys: [app.kubernetes.io/name]
      containers:
        - name: service
          imagePullPolicy: IfNotPresent
          ports:
            - { name: http, containerPort: 8080, protocol: TCP }
          envFrom:
            - configMapRef: { name: settings }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            runAsUser: 1654
            runAsGroup: 1654
            capabilities: { drop: [ALL] }
          # A process may take two minutes to start. Later it is restarted if it does not answer for a minute.
          startupProbe:
            httpGet: { path: /health/startup, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 3
          # The cluster sends no more requests to this process before it is told to stop.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: data, mountPath: /data }
            - { name: publication, mountPath: /publication, readOnly: true }
            - { name: site, mountPath: /run/secrets/broadsheet/site, readOnly: true }
            - { name: broker, mountPath: /run/secrets/broadsheet/broker, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: publication
          configMap: { name: publication }
        # create-secrets creates this secret. It has the token that the services send each other.
        - name: site
          secret:
            secretName: broadsheet
            items: [{ key: Services__Token, path: Services__Token }]
        - name: broker
          secret:
            secretName: broadsheet
            items: [{ key: ConnectionStrings__RabbitMQ, path: ConnectionStrings__RabbitMQ }]
