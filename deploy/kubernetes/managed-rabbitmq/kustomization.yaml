# Uses a RabbitMQ that someone else runs. Its URL is the key "url" of the secret managed-rabbitmq.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: RabbitmqCluster|StatefulSet|Service|PodDisruptionBudget|NetworkPolicy, name: rabbitmq }
    patch: |
      $patch: delete
      kind: All
      metadata: { name: all }
  - path: network.yaml
    target: { kind: NetworkPolicy, name: broker-clients }
  - path: secret.yaml
    target: { kind: Deployment }
  - path: secret.yaml
    target: { kind: StatefulSet, labelSelector: broadsheet/role }
  - target: { kind: TriggerAuthentication, name: rabbitmq }
    patch: |
      - { op: replace, path: /spec/secretTargetRef/0, value: { parameter: host, name: managed-rabbitmq, key: url } }
