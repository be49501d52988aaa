# The servers and tools that tests start, for tests/backing/setup.
channels:
  - conda-forge
dependencies:
  - mongodb=8.0.23
  - rabbitmq-server=4.2.5
  - kubernetes-client=1.34.3
  - minio-server=2025.01.20.14.49.07
  - opensearch=3.5.0
  - mailpit=1.30.1
  - actionlint=1.7.12
