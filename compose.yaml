# A three-node cluster with one container per node. One-time setup, in bash:
#
#   export UID GID=$(id -g)      # the containers run as your user; set this in every new shell
#   mkdir -p -m 0700 data/compose/keys data/compose/n1 data/compose/n2 data/compose/n3
#   docker compose build
#   docker compose run --rm admin cluster init --dir /keys --data /data --advertise n1:7000 --join n2:7000,n3:7000 --http :8441
#   docker compose run --rm admin cluster add n2 --dir /keys --data /data --advertise n2:7000 --join n1:7000,n3:7000 --http :8442 --out /keys/n2.yaml
#   docker compose run --rm admin cluster add n3 --dir /keys --data /data --advertise n3:7000 --join n1:7000,n2:7000 --http :8443 --out /keys/n3.yaml
#
# Start the cluster:
#
#   docker compose up --detach
#   docker compose logs n1       # shows the setup link for the first operator: https://localhost:8441/setup?token=…
#   curl --insecure https://localhost:8441/readyz
#   export TICKETING_PASSWORD=…  # the operator's password
#   docker compose run --rm -e TICKETING_PASSWORD admin cluster status --wait --url https://n1:8441 --ca /data/tls/ca.pem --email …
#
# A cluster refuses image uploads until it has a bucket. Put its settings into the file .env, which Compose reads, and
# start the cluster again:
#
#   TICKETING_S3_ENDPOINT=https://s3.eu-central-1.amazonaws.com
#   TICKETING_S3_REGION=eu-central-1
#   TICKETING_S3_BUCKET=example-forum-images
#   TICKETING_S3_ACCESS_KEY=…
#   TICKETING_S3_SECRET_KEY=…
#
# Optionally, give every node the local model, and start the cluster again. Repeat the first two commands on upgrades:
#
#   docker compose run --rm admin model download /data/model
#   for n in n2 n3; do rm -rf data/compose/$n/model && cp -r data/compose/n1/model data/compose/$n/; done
#   echo TICKETING_MODELS_LOCAL=/data/model >> .env
#
# Optionally, run Prometheus at http://localhost:9090 with the alerts in deploy/prometheus:
#
#   (umask 077; openssl rand -hex 16 > data/compose/keys/ticketing.token)
#   export METRICS_TOKEN=$(cat data/compose/keys/ticketing.token)    # set this in every new shell
#   cat data/compose/n?/tls/ca.pem > data/compose/keys/ticketing-ca.pem
#   docker compose --profile metrics up --detach
#
# The cluster CA and the node configs are in data/compose/keys. Each node mounts only its own config, never the CA key.
# To use several machines, run one service on each, and put the machines' names in --advertise and --join.
x-ticketing: &ticketing
  image: ticketing
  pull_policy: never
  user: "${UID:?export UID and GID first}:${GID:?export UID and GID first}"
  read_only: true
  tmpfs: ["/tmp:mode=1777"]    # for imports and config check
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node: &node
  <<: *ticketing
  command: [serve, --config, /node.yaml]
  environment:
    TICKETING_PUBLIC_URL: https://localhost:8441    # the same on all nodes; behind a load balancer, use its URL
    TICKETING_ADMIN: "${METRICS_TOKEN:+:9090}"
    TICKETING_METRICS_TOKEN: "${METRICS_TOKEN:-}"
    # These are set only if your shell or .env sets them.
    TICKETING_S3_ENDPOINT:
    TICKETING_S3_REGION:
    TICKETING_S3_BUCKET:
    TICKETING_S3_PREFIX:
    TICKETING_S3_ACCESS_KEY:
    TICKETING_S3_SECRET_KEY:
    TICKETING_MODELS_LOCAL:
  restart: unless-stopped
  stop_grace_period: 30s
  ulimits:
    nofile: 65536

# A node's self-signed HTTPS certificate contains its host name. A fixed hostname keeps the certificate stable.
services:
  n1:
    <<: *node
    build: .    # builds the image that all nodes use
    hostname: n1
    ports: ["127.0.0.1:8441:8441"]
    volumes:
      - ./data/compose/keys/n1.yaml:/node.yaml:ro
      - ./data/compose/n1:/data
  n2:
    <<: *node
    hostname: n2
    ports: ["127.0.0.1:8442:8442"]
    volumes:
      - ./data/compose/keys/n2.yaml:/node.yaml:ro
      - ./data/compose/n2:/data
  n3:
    <<: *node
    hostname: n3
    ports: ["127.0.0.1:8443:8443"]
    volumes:
      - ./data/compose/keys/n3.yaml:/node.yaml:ro
      - ./data/compose/n3:/data

  # Runs CLI commands: docker compose run --rm admin …
  admin:
    <<: *ticketing
    profiles: [admin]
    volumes:
      - ./data/compose/keys:/keys
      - ./data/compose/n1:/data

  prometheus:
    image: prom/prometheus
    profiles: [metrics]
    user: "${UID}:${GID}"
    ports: ["127.0.0.1:9090:9090"]
    tmpfs: ["/prometheus:uid=${UID},gid=${GID}"]    # Prometheus's data directory
    volumes:
      - ./deploy/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/prometheus/alerts.yaml:/etc/prometheus/alerts.yaml:ro
      - ./data/compose/keys/ticketing.token:/etc/prometheus/ticketing.token:ro
      - ./data/compose/keys/ticketing-ca.pem:/etc/prometheus/ticketing-ca.pem:ro
