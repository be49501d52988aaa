# A site that survives the loss of any machine: several processes of each service, three brokers, three databases.
# docs/deployment/kubernetes.md lists what the cluster needs first. Copy ../example to set your domain and image.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: broadsheet
resources:
  - ../namespace
  - ../base
  - rabbitmq.yaml
  - mongodb.yaml
  - network.yaml
  - scaling.yaml
  - disruption.yaml
  - ingress.yaml
images:
  - name: broadsheet
    newTag: 0.7.0
  - name: broadsheet-transcoder
    newTag: 0.7.0
configMapGenerator:
  # ../hosts reads each of these keys. The site ignores empty ones.
  - name: settings
    behavior: merge
    literals:
      - Site__Mirrors__0=
      - Site__Mirrors__1=
      - Site__Mirrors__2=
      - Site__Mirrors__3=
      - Site__Mirrors__4=
      - Site__Mirrors__5=
      - Site__Mirrors__6=
      - Site__Mirrors__7=
      - Site__Mirrors__8=
      - Site__Mirrors__9=
      - Site__NewsroomAddress=
  - name: settings
    behavior: merge
    envs: [settings.env]
patches:
  - path: secrets.yaml
    target: { kind: Deployment }
  - path: secrets.yaml
    target: { kind: StatefulSet, labelSelector: broadsheet/role }
  - path: database.yaml
    target: { labelSelector: broadsheet/database=true }
# Two processes let people go on writing and subscribing while one is replaced. They need no autoscaling.
replicas:
  - { name: newsroom, count: 2 }
  - { name: audience, count: 2 }
components:
  - ../hosts
replacements:
  - source: { kind: ServiceNames, fieldPath: databaseClients }
    targets:
      - select: { kind: NetworkPolicy, name: mongodb }
        fieldPaths: [spec.ingress.0.from.0.podSelector.matchExpressions.0.values]
