# A cluster on one machine: three acceptors, two proposers, two learners, a client-service, Prometheus and Grafana.
#
#   docker-compose up -d                    builds the images from source, and starts it
#   docker-compose --profile load up -d     the same, with steady load (SYNOD_LOAD_PER_SECOND, 50)
#   docker-compose run --rm -T url          prints the connection string for applications
#   docker-compose run --rm synod status    runs "synod status", or any other command
#   docker-compose --profile load down -v   stops it and forgets what it stored
#
# Works with compose 1.29 and 2. Three replicas instead: docker-compose.replicas.yml. Ports are published on the loopback
# interface only. Inside, services know each other by name in a network of their own. Datagrams are sealed with a key that is
# made at the first start.
#
# One service builds each image, and the others of its kind only name it: Compose builds in parallel, and two builds of one
# tag can fail with "already exists".

x-service: &service
  pull_policy: never
  restart: unless-stopped
  mem_limit: 768m
  stop_grace_period: 15s
  networks: [synod]

x-environment: &environment
  # What datagrams are sealed with. The service "keys" makes it; a change is taken over within a second.
  PAXOS_SECURITY_KEYFILE: /etc/synod/cluster/cluster.keys
  PAXOS_LEARNER_CLIENTSERVICES: "client-0:8900"
  PAXOS_CLUSTER_ACCEPTORS: acceptor-0:7700,acceptor-1:7701,acceptor-2:7702
  PAXOS_CLUSTER_PROPOSERS: proposer-0:7600,proposer-1:7601
  PAXOS_CLUSTER_LEARNERS: learner-0:7800,learner-1:7801
  # Who may do what over HTTP, and what services show to each other. The operator's token: README, "In containers".
  PAXOS_SECURITY_TOKENSFILE: /etc/synod/http/tokens
  PAXOS_SECURITY_HTTPTOKENFILE: /etc/synod/http/cluster.token
  # HTTP has no TLS here, because the ports are published only on this host's loopback. Set up TLS before you change that.
  PAXOS_SECURITY_ALLOWPLAINHTTP: "true"
  # The command "synod" finds the members in this file, which the service "keys" writes.
  SYNOD_CLUSTER: /etc/synod/http/cluster.properties
  # More flags for the JVMs, such as -Xlog:gc.
  SYNOD_JAVA_OPTS: ${SYNOD_JAVA_OPTS:-}

x-acceptor: &acceptor
  <<: *service
  image: synod-acceptor
  depends_on:
    keys: {condition: service_completed_successfully}

x-proposer: &proposer
  <<: *service
  image: synod-proposer
  depends_on:
    keys: {condition: service_completed_successfully}

x-learner: &learner
  <<: *service
  image: synod-learner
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
        echo "synod://$$token@127.0.0.1:8800,127.0.0.1:8801,127.0.0.1:8900"

  # Runs "synod upgrade", once all services run a new release on the volumes of an older one. There is no way back.
  upgrade:
    <<: *command
    profiles: [upgrade]
    entrypoint: [synod, upgrade]

  # The roles find each other in whatever order they start.
  acceptor-0:
    <<: *acceptor
    build: {context: ., args: {SERVICE: acceptor}}
    environment: {<<: *environment, PAXOS_ID: "0"}
    ports: ["127.0.0.1:8700:8700"]
    volumes: ["acceptor-0:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]
  acceptor-1:
    <<: *acceptor
    environment: {<<: *environment, PAXOS_ID: "1"}
    ports: ["127.0.0.1:8701:8701"]
    volumes: ["acceptor-1:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]
  acceptor-2:
    <<: *acceptor
    environment: {<<: *environment, PAXOS_ID: "2"}
    ports: ["127.0.0.1:8702:8702"]
    volumes: ["acceptor-2:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]

  proposer-0:
    <<: *proposer
    build: {context: ., args: {SERVICE: proposer}}
    environment: {<<: *environment, PAXOS_ID: "0"}
    ports: ["127.0.0.1:8600:8600"]
    volumes: ["cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]
  proposer-1:
    <<: *proposer
    environment: {<<: *environment, PAXOS_ID: "1"}
    ports: ["127.0.0.1:8601:8601"]
    volumes: ["cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]

  learner-0:
    <<: *learner
    build: {context: ., args: {SERVICE: learner}}
    environment: {<<: *environment, PAXOS_ID: "0"}
    ports: ["127.0.0.1:8800:8800"]
    volumes: ["learner-0:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]
  learner-1:
    <<: *learner
    environment: {<<: *environment, PAXOS_ID: "1"}
    ports: ["127.0.0.1:8801:8801"]
    volumes: ["learner-1:/var/lib/synod", "cluster-keys:/etc/synod/cluster:ro", "http-tokens:/etc/synod/http:ro"]

  # Starts when there is somebody to send to and somebody who delivers.
  client-0:
    <<: *service
    image: synod-client
    environment: {<<: *environment, PAXOS_ID: "0", PAXOS_SECURITY_KEYFILE: /etc/synod/client/client.keys}
    ports: ["127.0.0.1:8900:8900"]
    volumes: ["client-keys:/etc/synod/client:ro", "http-tokens:/etc/synod/http:ro"]
    depends_on:
      keys: {condition: service_completed_successfully}
      acceptor-0: {condition: service_healthy}
      acceptor-1: {condition: service_healthy}
      acceptor-2: {condition: service_healthy}
      proposer-0: {condition: service_healthy}
      proposer-1: {condition: service_healthy}
      learner-0: {condition: service_healthy}
      learner-1: {condition: service_healthy}

  load:
    <<: *service
    image: synod-client
    profiles: [load]
    entrypoint: ["/opt/synod/bin/load", "synod://learner-0:8800,learner-1:8801"]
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
      - ./deploy/prometheus/targets/compose.yml:/etc/prometheus/targets/cluster.yml:ro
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
  acceptor-0: {}
  acceptor-1: {}
  acceptor-2: {}
  learner-0: {}
  learner-1: {}
  prometheus: {}
  grafana: {}
