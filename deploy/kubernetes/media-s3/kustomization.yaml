# Storage keeps pictures in an S3 bucket. Its URL is the key "url" of the secret media-s3.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - network.yaml
patches:
  - path: storage.yaml
    target: { kind: Deployment, name: storage }
