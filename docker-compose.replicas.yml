# Three replicas, each an acceptor, a proposer and a learner in one process, a client-service, Prometheus and Grafana.
#
#   docker-compose -f docker-compose.replicas.yml up -d
#   docker-compose -f docker-compose.replicas.yml run --rm -T url     prints the connection string for applications
#
# Otherwise as docker-compose.yml, which uses the same ports for Prometheus, Grafana and the client-service: run one of the two.

x-service: &service
  pull_policy: never
  restart: unless-stopped
  mem_limit: 1g
  stop_grace_period: 15s
  networks: [synod]

x-environment: &environment
  # What datagrams are sealed with. The service "keys" makes it; a change is taken over within a second.
  PAXOS_SECURITY_KEYFILE: /etc/synod/cluster/cluster.keys
  PAXOS_LEARNER_CLIENTSERVICES: "client-0:8900"
  PAXOS_CLUSTER_REPLICAS: replica-0:7500,replica-1:7501,replica-2:7502
  # Who may do what over HTTP, and what services show to each other. The operator's token: README, "In containers".
  PAXOS_SECURITY_TOKENSFILE: /etc/synod/http/tokens
  PAXOS_SECURITY_HTTPTOKENFILE: /etc/synod/http/cluster.token
  # HTTP has no TLS here, because the ports are published only on this host's loopback. Set up TLS before you change that.
  PAXOS_SECURITY_ALLOWPLAINHTTP: "true"
  # The command "synod" finds the members in this file, which the service "keys" writes.
  SYNOD_CLUSTER: /etc/synod/http/cluster.properties
  SYNOD_JAVA_OPTS: ${SYNOD_JAVA_OPTS:-}

x-replica: &replica
  <<: *service
  image: synod-replica
  depends_on:
    keys: {condition: service_completed_successfully}

x-command: &command
  image: synod-client
  pull_policy: never
  environment:
    <<: *environment
    PAXOS_SECURITY_KEYFILE: /etc/synod/client/client.keys
    SYNOD_TOKEN_FILE: /etc/synod/operator/operator.token
  networks: [synod]
  healthcheck: {disable: true}
  volumes: ["client-keys:/etc/synod/client:ro", "http-tokens:/etc/synod/http:ro", "operator-token:/etc/synod/operator:ro"]

services:
  # Makes the cluster's key and its tokens once, in volumes of which each service has those that it needs; then it ends.
  keys:
    image: synod-client
    pull_policy: never
    build: {context: ., args: {SERVICE: client}}
    environment: *environment
    entrypoint: ["/opt/synod/bin/make-keys", "/etc/synod/cluster", "/etc/synod/client", "/etc/synod/http", "/etc/synod/operator"]
    restart: "no"
    network_mode: none
    mem_limit: 256m
    healthcheck: {disable: true}
    volumes:
      - cluster-keys:/etc/synod/cluster
      - client-keys:/etc/synod/client
      - http-tokens:/etc/synod/http
      - operator-token:/etc/synod/operator

  # Runs any command of "synod" as the operator.
  synod:
    <<: *command
    profiles: [synod]
    entrypoint: [synod]

  # Prints the connection string for applications on this host, with a submitter's token.
  url:
    <<: *command
    profiles: [url]
    entrypoint:
      - sh
      - -c
      - |
        token=$$(cat /etc/synod/operator/application.token) || { echo 'run "up -d --build" first' >&2; exit 1; }
        echo "synod://$$token@127.0.0.1:8500,127.0.0.1:8501,127.0.0.1:8502"

  # Runs "synod upgrade", once all services run a new release on the volumes of an older one. There is no way back.
  upgrade:
    <<: *command
    profiles: [upgrade]
    entrypoint: [synod, upgrade]

  replica-0:
    <<: *replica
    build: {context: ., args: {SERVICE: replica}}
    environment: {<<: *environment, PAXOS_ID: "0"}
    ports: ["127.0.0.1:8500:8500"]
    volumes: ["replica-0:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]
  replica-1:
    <<: *replica
    environment: {<<: *environment, PAXOS_ID: "1"}
    ports: ["127.0.0.1:8501:8501"]
    volumes: ["replica-1:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]
  replica-2:
    <<: *replica
    environment: {<<: *environment, PAXOS_ID: "2"}
    ports: ["127.0.0.1:8502:8502"]
    volumes: ["replica-2:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]

  client-0:
    <<: *service
    image: synod-client
    environment: {<<: *environment, PAXOS_ID: "0", PAXOS_SECURITY_KEYFILE: /etc/synod/client/client.keys}
    ports: ["127.0.0.1:8900:8900"]
    volumes: ["client-keys:/etc/synod/client:ro", "http-tokens:/etc/synod/http:ro"]
    depends_on:
      keys: {condition: service_completed_successfully}
      replica-0: {condition: service_healthy}
      replica-1: {condition: service_healthy}
      replica-2: {condition: service_healthy}

  load:
    <<: *service
    image: synod-client
    profiles: [load]
    entrypoint: ["/opt/synod/bin/load", "synod://replica-0:8500,replica-1:8501,replica-2:8502"]
    environment: {SYNOD_LOAD_PER_SECOND: "${SYNOD_LOAD_PER_SECOND:-50}", SYNOD_TOKEN_FILE: /etc/synod/http/cluster.token}
    volumes: ["http-tokens:/etc/synod/http:ro"]
    mem_limit: 256m
    healthcheck: {disable: true}
    depends_on:
      client-0: {condition: service_healthy}

  # Prometheus and Grafana run as users of their own, who cannot read their files in a clone that was made with umask 027.
  # The files are opened only if the folder "deploy" still keeps the host's other users out.
  permissions:
    image: &prometheus prom/prometheus:v3.5.0
    user: root
    entrypoint: [sh, -c, "find /deploy -maxdepth 0 ! -perm -001 -exec chmod -R o+rX /deploy/prometheus /deploy/grafana ';'"]
    network_mode: none
    volumes: ["./deploy:/deploy"]

  prometheus:
    image: *prometheus
    depends_on:
      permissions: {condition: service_completed_successfully}
    restart: unless-stopped
    networks: [synod]
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./deploy/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/prometheus/rules:/etc/prometheus/rules:ro
      - ./deploy/prometheus/targets/compose-replicas.yml:/etc/prometheus/targets/cluster.yml:ro
      - prometheus:/prometheus

  grafana:
    image: grafana/grafana:12.1.1
    depends_on:
      permissions: {condition: service_completed_successfully}
      # "up -d" waits only for what another service depends on, and must not return before the client-service listens.
      client-0: {condition: service_healthy}
    restart: unless-stopped
    networks: [synod]
    ports: ["127.0.0.1:3000:3000"]
    environment:
      # Anyone who reaches the loopback interface may look; admin/admin may change.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/overview.json
    volumes:
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana

networks:
  synod: {}

volumes:
  cluster-keys: {}
  client-keys: {}
  http-tokens: {}
  operator-token: {}
  replica-0: {}
  replica-1: {}
  replica-2: {}
  prometheus: {}
  grafana: {}
