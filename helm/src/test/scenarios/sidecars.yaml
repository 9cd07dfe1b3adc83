# Applications with an observer beside them, by the webhook, with certificates of cert-manager.
tls:
  source: cert-manager
  issuer: {name: company, kind: ClusterIssuer}
security:
  callersSecret: synod-callers
  tokenSecret: synod-token
sidecars:
  enabled: true
  namespaces: [shop, till]
  clusters:
    shop.orders: 1=orders-synod-0.orders-synod-peers.shop.svc:7172
  webhook:
    callers: [{ipBlock: {cidr: 10.0.0.0/28}}]
