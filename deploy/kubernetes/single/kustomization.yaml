# The whole site on a cluster of one machine: one process of each service, one broker, one database.
#   deploy/kubernetes/create-secrets single; kubectl apply -k deploy/kubernetes/single
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: broadsheet
resources:
  - ../namespace
  - ../base
  - rabbitmq.yaml
  - mongodb.yaml
  - network.yaml
configMapGenerator:
  # RabbitMQ may not see its container's memory limit. It slows senders down at 60 % of that limit.
  - name: rabbitmq
    literals: ["memory.conf=vm_memory_high_watermark.absolute = 614MiB\n"]
images:
  - name: broadsheet
    newTag: 0.7.0
  - name: broadsheet-transcoder
    newTag: 0.7.0
replacements:
  - source: { kind: ServiceNames, fieldPath: databaseClients }
    targets:
      - select: { kind: NetworkPolicy, name: mongodb }
        fieldPaths: [spec.ingress.0.from.0.podSelector.matchExpressions.0.values]
