# Certificates, tokens, a NetworkPolicy, and an operator of Prometheus that finds all of it.
voters:
  count: 5
tls:
  source: cert-manager
  issuer: {name: company, kind: ClusterIssuer}
security:
  callersSecret: synod-callers
  tokenSecret: synod-token
networkPolicy:
  enabled: true
  clients:
    - podSelector: {matchLabels: {synod-client: "true"}}
  scrapers:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
metrics:
  serviceMonitor: true
  labels: {release: prometheus}
archive:
  url: jdbc:postgresql://archive:5432/synod
  secret: synod-archive
settings:
  synod.consensus.patience: 1s
  synod.events.per-topic: 1000000
  server.ssl.client-auth: want
