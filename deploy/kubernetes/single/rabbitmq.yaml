# The broker, with one node. While it restarts, Ingestion still accepts articles and delivers them later.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rabbitmq
  labels: { app.kubernetes.io/name: rabbitmq }
spec:
  serviceName: rabbitmq
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: rabbitmq }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rabbitmq }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        # The user id of the public image.
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: rabbitmq
          # RabbitMQ upgrades by one minor version at a time, and never downgrades.
          image: rabbitmq:4.3
          imagePullPolicy: IfNotPresent
          ports:
            - { name: rabbitmq, containerPort: 5672, protocol: TCP }
          env:
            # RabbitMQ's data folder has this name, so it must not change.
            - { name: RABBITMQ_NODENAME, value: rabbit@localhost }
            - { name: RABBITMQ_LOGS, value: "-" }
            - { name: HOME, value: /var/lib/rabbitmq }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 200m, memory: 512Mi, ephemeral-storage: 64Mi }
            limits: { cpu: "2", memory: 1Gi, ephemeral-storage: 1Gi }
          # Checks the port only: RabbitMQ's own tool would start a virtual machine for each check.
          startupProbe:
            tcpSocket: { port: rabbitmq }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            tcpSocket: { port: rabbitmq }
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            tcpSocket: { port: rabbitmq }
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - { name: data, mountPath: /var/lib/rabbitmq/mnesia }
            - { name: tmp, mountPath: /tmp }
            # RabbitMQ stores its cookie in this home folder. On the volume, Kubernetes would make the cookie readable
            # for the group, and RabbitMQ would refuse it.
            - { name: home, mountPath: /var/lib/rabbitmq }
            - { name: user, mountPath: /etc/rabbitmq/conf.d/20-user.conf, subPath: rabbitmq.conf, readOnly: true }
            - { name: memory, mountPath: /etc/rabbitmq/conf.d/30-memory.conf, subPath: memory.conf, readOnly: true }
      volumes:
        - name: memory
          configMap: { name: rabbitmq }
        - name: tmp
          emptyDir: { sizeLimit: 256Mi }
        - name: home
          emptyDir: { sizeLimit: 64Mi }
        - name: user
          secret:
            secretName: broadsheet
            items: [{ key: rabbitmq.conf, path: rabbitmq.conf }]
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 5Gi }
---
apiVersion: v1
kind: Service
metadata:
  name: rabbitmq
  labels: { app.kubernetes.io/name: rabbitmq }
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: rabbitmq }
  ports:
    - { name: rabbitmq, port: 5672, targetPort: rabbitmq, protocol: TCP }
