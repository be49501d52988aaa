# The whole site in containers. deploy/up creates the file .env, starts the site and prints its links.
# docs/deployment/compose.md is the manual, and .env.example describes the settings.
name: broadsheet

# The services and the gateway can run several times: docker compose up -d --scale rendering=3 --scale search=2
# Several gateways need a port each, and a load balancer in front:
#   BROADSHEET_PORTS=8080-8082 docker compose up -d --scale gateway=3

# Two networks:
#   edge     the gateway and Caddy, which have public ports; Ingestion, which fetches feeds and pictures;
#            Newsroom, which may ask an OpenID Connect provider; and Audience, for mail, notifications and Stripe
#   inside   all containers but Caddy; it has no route to the internet
x-hardened: &hardened
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 512
  logging: { driver: json-file, options: { max-size: 10m, max-file: "3" } }

x-service: &service
  <<: *hardened
  # The image contains all programs. Each service starts its own.
  image: ${BROADSHEET_IMAGE:-broadsheet}
  # The gateway builds or pulls it for all. Several builds of one tag would collide.
  pull_policy: never
  env_file: [{ path: .env, required: false }]
  # /data is in memory for the services that store nothing of their own. Without uid it would belong to root.
  tmpfs: [/tmp, "/data:uid=1654,gid=1654"]
  mem_limit: 1g
  stop_grace_period: 40s
  networks: [inside]
  # /publication has the site's name, sections and editions: docs/reference/publication.md.
  volumes: ["./publication:/publication:ro"]
  # This only sets the order of starting and stopping. Each service starts without the broker and the database, and
  # waits for them.
  depends_on: [rabbitmq, mongo]

# These values count more than those of env_file, so each first looks for its own name in .env.
x-environment: &environment
  ConnectionStrings__RabbitMQ: ${ConnectionStrings__RabbitMQ:-${BROADSHEET_RABBITMQ:-amqp://broadsheet:${RABBITMQ_PASSWORD:?run deploy/up first}@rabbitmq}}
  ConnectionStrings__MongoDB: ${ConnectionStrings__MongoDB:-${BROADSHEET_MONGODB:-mongodb://broadsheet:${MONGODB_PASSWORD:?run deploy/up first}@mongo/?authSource=admin&directConnection=true}}
  Services__Newsroom: http://newsroom:8080
  Services__Audience: http://audience:8080
  Services__Transcoder: http://transcoder:8080
  Services__Token: ${Services__Token:-${SERVICES_TOKEN:?run deploy/up first}}
  Shutdown__Drain: ${Shutdown__Drain:-00:00:03}
  Site__Address: ${Site__Address:-${BROADSHEET_ADDRESS:-}}
  Site__LocalPort: ${BROADSHEET_PORT:-8080}
  Site__Mirrors__0: ${Site__Mirrors__0:-${BROADSHEET_MIRROR:-}}
  Publication: /publication
  OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT:-}
  BROADSHEET_SITE: http://gateway:8080
  # Secrets of .env are emptied in the containers that do not need them.
  MONGODB_PASSWORD: ""
  BROADSHEET_MONGODB: ""
  GRAFANA_PASSWORD: ""
  S3_PASSWORD: ""
  ConnectionStrings__S3: ""
  ConnectionStrings__OpenSearch: ""
  BROADSHEET_OIDC_CLIENT_SECRET: ""
  Newsroom__Oidc__ClientSecret: ""
  ConnectionStrings__Smtp: ""
  Mail__DkimKey: ""
  ConnectionStrings__NewsletterSmtp: ""
  Audience__WebhookPassword: ""
  Audience__MailgunSigningKey: ""
  Stripe__SecretKey: ""
  Stripe__WebhookSecret: ""

x-build: &build
  context: .
  dockerfile: deploy/Dockerfile
  args:
    DOTNET_SDK_IMAGE: ${DOTNET_SDK_IMAGE:-mcr.microsoft.com/dotnet/sdk:11.0}
    DOTNET_RUNTIME_IMAGE: ${DOTNET_RUNTIME_IMAGE:-mcr.microsoft.com/dotnet/aspnet:11.0-resolute-chiseled-extra}
    DEBIAN_IMAGE: ${DEBIAN_IMAGE:-debian:13-slim}

x-mail: &mail
  ConnectionStrings__Smtp: ${ConnectionStrings__Smtp:-}
  Mail__DkimKey: ${Mail__DkimKey:-}

x-without-keys: &without-keys
  BROADSHEET_KEY: ""
  Ingestion__ApiKey: ""
  AWS_SECRET_ACCESS_KEY: ""

# The check opens the port. The tools of RabbitMQ and MongoDB would start a virtual machine for each check, which takes
# a tenth of a core.
x-port-check: &port-check
  interval: 10s
  timeout: 5s
  retries: 3
  start_period: 120s

services:
  rabbitmq:
    <<: *hardened
    # A new .env pins a version. This default is for an older .env: its broker may already be newer than
    # that, and RabbitMQ cannot be downgraded.
    image: ${RABBITMQ_IMAGE:-rabbitmq:4}
    # RabbitMQ's data folder has the host's name, so the name must not change.
    hostname: rabbitmq
    # The image starts as root, makes its user the owner of the files, and then runs as that user.
    cap_add: [CHOWN, DAC_OVERRIDE, FOWNER, SETGID, SETUID]
    mem_limit: 1g
    networks: [inside]
    environment:
      RABBITMQ_DEFAULT_USER: broadsheet
      RABBITMQ_DEFAULT_PASS: ${RABBITMQ_PASSWORD:?run deploy/up first}
      # RabbitMQ may not see mem_limit. At 600 MB it slows senders, before the kernel would kill it.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -rabbit vm_memory_high_watermark {absolute,600000000}
    tmpfs: [/tmp, /var/log/rabbitmq]
    volumes: [rabbitmq:/var/lib/rabbitmq]
    healthcheck:
      <<: *port-check
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/5672"]

  mongo:
    <<: *hardened
    image: ${MONGODB_IMAGE:-mongo:8.0}
    cap_add: [CHOWN, DAC_OVERRIDE, FOWNER, SETGID, SETUID]
    mem_limit: 2g
    networks: [inside]
    # MongoDB creates this user only when the volume is empty.
    environment:
      MONGO_INITDB_ROOT_USERNAME: broadsheet
      MONGO_INITDB_ROOT_PASSWORD: ${MONGODB_PASSWORD:?run deploy/up first}
      HOME: /tmp
      # With the image's own value, MongoDB does not run on Linux 6.19 to 7.0.13 (SERVER-121912).
      GLIBC_TUNABLES: glibc.pthread.rseq=1
    tmpfs: [/tmp]
    volumes: [mongo:/data/db, { type: tmpfs, target: /data/configdb }]
    healthcheck:
      <<: *port-check
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/27017"]

  storage:
    <<: *service
    command: [Broadsheet.Storage.dll]
    environment:
      <<: [*environment, *without-keys]
      ConnectionStrings__S3: ${ConnectionStrings__S3:-}

  ingestion:
    <<: *service
    command: [Broadsheet.Ingestion.dll]
    networks: [inside, edge]
    environment:
      <<: *environment
      Ingestion__ApiKey: ${Ingestion__ApiKey:-${BROADSHEET_KEY:-}}
      Ingestion__Fetch__AllowedNetworks__0: ${Ingestion__Fetch__AllowedNetworks__0:-${BROADSHEET_ALLOWED_NETWORK:-}}
      Ingestion__Samples: ${Ingestion__Samples:-${BROADSHEET_SAMPLES:-}}
    # /data has the first key of the API and the drop folder. Only one of several processes uses them.
    volumes: ["./publication:/publication:ro", ingestion:/data, backups:/backups]
    tmpfs: [/tmp]

  search:
    <<: *service
    command: [Broadsheet.Search.dll]
    environment:
      <<: [*environment, *without-keys]
      ConnectionStrings__OpenSearch: ${ConnectionStrings__OpenSearch:-}
      # Without OpenSearch, each process has its own index in the volume.
      DataShared: "true"
    volumes: ["./publication:/publication:ro", search:/data]
    tmpfs: [/tmp]

  rendering:
    <<: *service
    command: [Broadsheet.Rendering.dll]
    environment: { <<: [*environment, *without-keys] }

  newsroom:
    <<: *service
    command: [Broadsheet.Newsroom.dll]
    networks: [inside, edge]
    environment:
      <<: [*mail, *environment, *without-keys]
      Newsroom__Oidc__Authority: ${Newsroom__Oidc__Authority:-${BROADSHEET_OIDC_AUTHORITY:-}}
      Newsroom__Oidc__ClientId: ${Newsroom__Oidc__ClientId:-${BROADSHEET_OIDC_CLIENT_ID:-}}
      Newsroom__Oidc__ClientSecret: ${Newsroom__Oidc__ClientSecret:-${BROADSHEET_OIDC_CLIENT_SECRET:-}}

  audience:
    <<: *service
    command: [Broadsheet.Audience.dll]
    networks: [inside, edge]
    environment:
      <<: [*mail, *environment, *without-keys]
      Stripe__SecretKey: ${Stripe__SecretKey:-}
      Stripe__WebhookSecret: ${Stripe__WebhookSecret:-}
      ConnectionStrings__NewsletterSmtp: ${ConnectionStrings__NewsletterSmtp:-}
      Audience__WebhookPassword: ${Audience__WebhookPassword:-}
      Audience__MailgunSigningKey: ${Audience__MailgunSigningKey:-}

  # Converts video and audio. Each process converts one file at a time.
  transcoder:
    <<: *service
    image: ${BROADSHEET_TRANSCODER_IMAGE:-broadsheet-transcoder}
    build: { <<: *build, target: transcoder }
    pull_policy: missing
    command: [Broadsheet.Transcoder.dll]
    # ffmpeg needs up to 1.5 GB for 4K. When the cores are busy, the other containers come first.
    mem_limit: 2g
    cpu_shares: 64
    environment:
      <<: [*environment, *without-keys]
      ConnectionStrings__MongoDB: ""
      # Each process has its own folder in the volume, for the file that it converts.
      DataShared: "true"
    volumes: ["./publication:/publication:ro", transcoder:/data]
    tmpfs: [/tmp]

  gateway:
    <<: *service
    command: [Broadsheet.Gateway.dll]
    networks: [inside, edge]
    build: *build
    pull_policy: missing
    environment:
      <<: [*environment, *without-keys]
      # The gateway uses the broker, but not the database.
      ConnectionStrings__MongoDB: ""
      # Docker takes its networks from these ranges. They are trusted only behind a proxy, and the port below is then
      # open to this machine alone, so that no reader can forge X-Forwarded-For.
      Gateway__TrustedProxies__100: ${BROADSHEET_PROXY:+172.16.0.0/12}
      Gateway__TrustedProxies__101: ${BROADSHEET_PROXY:+192.168.0.0/16}
      Gateway__TrustedProxies__102: ${BROADSHEET_PROXY:+10.0.0.0/8}
      Gateway__TrustedProxies__103: ${BROADSHEET_PROXY:+fd00::/8}
    ports: ["${BROADSHEET_PROXY:+127.0.0.1:}${BROADSHEET_PORTS:-${BROADSHEET_PORT:-8080}}:8080"]

  # Obtains certificates and terminates TLS: docs/deployment/https.md. BROADSHEET_PROXY=caddy in .env starts it.
  caddy:
    <<: *hardened
    profiles: [caddy]
    image: ${CADDY_IMAGE:-caddy:2.11.9}
    cap_add: [NET_BIND_SERVICE]
    mem_limit: 1g
    networks: [edge]
    ports: ["${BROADSHEET_HTTP_PORT:-80}:80", "${BROADSHEET_HTTPS_PORT:-443}:443", "${BROADSHEET_HTTPS_PORT:-443}:443/udp"]
    environment:
      BROADSHEET_GATEWAY: gateway:8080
      BROADSHEET_ACME_DIRECTORY: ${BROADSHEET_ACME_DIRECTORY:-}
      BROADSHEET_CADDY_OPTIONS: ${BROADSHEET_CADDY_OPTIONS:-}
    tmpfs: [/config]
    # /data has the certificates and the ACME account.
    volumes: ["./deploy/https:/etc/caddy:ro", caddy:/data]

  # One index for all processes of Search: docs/deployment/compose.md. It has no password, and no port on this machine.
  opensearch:
    <<: *hardened
    profiles: [opensearch]
    image: ${OPENSEARCH_IMAGE:-opensearchproject/opensearch:3.5.0}
    mem_limit: ${OPENSEARCH_MEMORY:-2g}
    networks: [inside]
    # OpenSearch writes to its configuration folder.
    entrypoint: [bash, -c, "cp -r config /tmp && exec bin/opensearch -Ediscovery.type=single-node"]
    environment:
      OPENSEARCH_PATH_CONF: /tmp/config
      OPENSEARCH_JAVA_OPTS: -Xms${OPENSEARCH_HEAP:-1g} -Xmx${OPENSEARCH_HEAP:-1g}
    # The site needs none of the image's plugins, so an empty folder hides them.
    tmpfs: ["/tmp:exec", "/usr/share/opensearch/logs:uid=1000", "/usr/share/opensearch/plugins:uid=1000"]
    volumes: [opensearch:/usr/share/opensearch/data]
    healthcheck:
      <<: *port-check
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/9200"]

  # An S3 server for the pictures: docs/deployment/compose.md. Its master and filer have no password, so they are on
  # loopback.
  s3:
    <<: *hardened
    profiles: [s3]
    image: ${S3_IMAGE:-chrislusf/seaweedfs:4.18}
    cap_add: [DAC_OVERRIDE]
    mem_limit: 1g
    networks: [inside]
    entrypoint:
      - sh
      - -c
      - |
        : "$${AWS_SECRET_ACCESS_KEY:?set S3_PASSWORD in .env}"
        run() { echo "$$1" | weed shell -master=127.0.0.1:9333 -filer=127.0.0.1:8888; }
        until run s3.bucket.list | grep -qw media; do run 's3.bucket.create -name media'; sleep 1; done &
        exec weed server -dir=/data -ip=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=1024 \
          -volume.max=0 -volume.preStopSeconds=0 -filer -s3 -s3.ip.bind=0.0.0.0 -s3.port.iceberg=0
    environment:
      AWS_ACCESS_KEY_ID: broadsheet
      AWS_SECRET_ACCESS_KEY: ${S3_PASSWORD:-}
    stop_grace_period: 40s
    tmpfs: [/tmp]
    volumes: [s3:/data]

networks:
  edge:
  inside:
    internal: true

volumes:
  rabbitmq:
  mongo:
  ingestion:
  search:
  transcoder:
  backups:
  caddy:
  opensearch:
  s3:
