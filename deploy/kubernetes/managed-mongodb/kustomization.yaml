# Uses a MongoDB that someone else runs. Its URL is the key "url" of the secret managed-mongodb.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: MongoDBCommunity|StatefulSet|Service|PodDisruptionBudget|NetworkPolicy, name: mongodb }
    patch: |
      $patch: delete
      kind: All
      metadata: { name: all }
  - path: network.yaml
    target: { kind: NetworkPolicy, name: database-clients }
  - path: secret.yaml
    target: { labelSelector: broadsheet/database=true }
