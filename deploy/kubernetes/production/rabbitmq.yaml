# Three nodes, run by the RabbitMQ Cluster Operator, which also tells them their memory limit. The site uses quorum
# queues, which survive the loss of one node.
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
spec:
  replicas: 3
  # RabbitMQ upgrades by one minor version at a time, and never downgrades.
  image: rabbitmq:4.3-management
  resources:
    requests: { cpu: 500m, memory: 2Gi }
    limits: { cpu: "2", memory: 2Gi }
  persistence:
    storage: 20Gi
  rabbitmq:
    additionalConfig: |
      disk_free_limit.absolute = 2GB
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: { matchLabels: { app.kubernetes.io/name: rabbitmq } }
