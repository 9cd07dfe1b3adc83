# Three voters, an archive in PostgreSQL, and two instances of the sample:
#   ./synod image && docker compose up            docker-compose, version 1.29, does as well
#   docker compose --profile watch up             with Prometheus (port 9090) and Grafana (3000) beside them
# The coordinators answer on http://localhost:7171, 7271 and 7371, the shops on 8081 and 8082.
# Nothing here is secured: who reaches a coordinator may do everything. So the ports are those of this machine alone.

x-voter: &voter
  image: synod/coordinator:${SYNOD_VERSION:-0.3.0}
  restart: on-failure
  stop_grace_period: 25s # the server takes at most 20 s to hand over, answer and close
  read_only: true
  tmpfs: [/tmp]
  depends_on:
    postgres: {condition: service_healthy}

x-voter-environment: &voter-environment
  SYNOD_CLUSTER_MEMBERS: 1=synod-1:7172,2=synod-2:7172,3=synod-3:7172
  SYNOD_ARCHIVE_URL: jdbc:postgresql://postgres:5432/synod
  SYNOD_ARCHIVE_USERNAME: synod
  SYNOD_ARCHIVE_PASSWORD: ${SYNOD_DATABASE_PASSWORD:-synod}
  SERVER_ADDRESS: 0.0.0.0
  SYNOD_SECURITY_OPEN: "true"
  SYNOD_CONSENSUS_PATIENCE: 2s # a laptop does other things too, and a node that waits for it is not dead
  SYNOD_FOOTPRINT: small # three of them on a laptop; leave it out where more than 10,000 locks are held

x-shop: &shop
  image: synod/sample:${SYNOD_VERSION:-0.3.0}
  restart: on-failure
  read_only: true
  tmpfs: [/tmp]

x-shop-environment: &shop-environment
  SPRING_DATASOURCE_URL: jdbc:postgresql://postgres:5432/synod
  SPRING_DATASOURCE_USERNAME: synod
  SPRING_DATASOURCE_PASSWORD: ${SYNOD_DATABASE_PASSWORD:-synod}

services:
  synod-1:
    <<: *voter
    environment: {<<: *voter-environment, SYNOD_NODE_ID: 1}
    volumes: ["synod-1:/var/lib/synod"]
    ports: ["127.0.0.1:7171:7171"]

  synod-2:
    <<: *voter
    environment: {<<: *voter-environment, SYNOD_NODE_ID: 2}
    volumes: ["synod-2:/var/lib/synod"]
    ports: ["127.0.0.1:7271:7171"]

  synod-3:
    <<: *voter
    environment: {<<: *voter-environment, SYNOD_NODE_ID: 3}
    volumes: ["synod-3:/var/lib/synod"]
    ports: ["127.0.0.1:7371:7171"]

  postgres:
    image: postgres:17
    restart: on-failure
    environment:
      POSTGRES_USER: synod
      POSTGRES_PASSWORD: ${SYNOD_DATABASE_PASSWORD:-synod}
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      # By TCP: while it is set up, it answers on its socket alone.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=synod]
      interval: 2s
      timeout: 5s
      retries: 60

  # Each shop speaks to the coordinator beside it, and to another one only while that does not answer.
  shop-1:
    <<: *shop
    environment:
      <<: *shop-environment
      SYNOD_CLIENT_PROCESS: shop-1
      SYNOD_CLIENT_ENDPOINTS: http://synod-1:7171,http://synod-2:7171,http://synod-3:7171
    ports: ["127.0.0.1:8081:8080"]
    depends_on:
      synod-1: {condition: service_healthy}

  shop-2:
    <<: *shop
    environment:
      <<: *shop-environment
      SYNOD_CLIENT_PROCESS: shop-2
      SYNOD_CLIENT_ENDPOINTS: http://synod-2:7171,http://synod-3:7171,http://synod-1:7171
    ports: ["127.0.0.1:8082:8080"]
    depends_on:
      synod-2: {condition: service_healthy}
      shop-1: {condition: service_healthy} # it makes the tables for both

  prometheus:
    image: prom/prometheus:v3.5.0
    profiles: [watch]
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
    volumes:
      - ./docker/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./helm/synod/alerts/synod.yaml:/etc/prometheus/alerts/synod.yaml:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    image: grafana/grafana:12.1.1
    profiles: [watch]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
    volumes:
      - ./docker/grafana.yml:/etc/grafana/provisioning/datasources/synod.yml:ro
      - ./docker/dashboards.yml:/etc/grafana/provisioning/dashboards/synod.yml:ro
      - ./helm/synod/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    ports: ["127.0.0.1:3000:3000"]
    depends_on: [prometheus]

volumes:
  synod-1:
  synod-2:
  synod-3:
  postgres:
  prometheus:
  grafana:
