# The comments here are the documentation: README.md and values.schema.json are written from them (see README.md).

# The image of the coordinator. The chart's jobs use it too.
image:
  # The image's repository.
  repository: synod/coordinator
  # The image's version; empty: the chart's own. Never `latest`: nodes of different versions may not understand each
  # other.
  tag: ""
  # When Kubernetes pulls the image.
  # @schema {"enum": ["Always", "IfNotPresent", "Never"]}
  pullPolicy: IfNotPresent
  # Names of the secrets for pulling the image.
  # @schema {"items": {"type": "string"}}
  pullSecrets: []

# The nodes that vote.
voters:
  # The number of voters. Change it by `helm upgrade`, which also changes the cluster's members: it removes a voter
  # before its pod ends, and adds a voter when its pod runs. `kubectl scale` does not change the members; use it only to
  # stop all voters and start them again.
  # @schema {"enum": [1, 3, 5, 7]}
  count: 3
  # Allows a single voter. No other node takes over while its pod is away. For a laptop.
  alone: false
  # The number of voters with which the cluster began. It never changes. Empty: the chart asks the running cluster; for
  # a new one it is `count`, at most 3. Set it if a tool such as Argo CD renders the chart without asking the cluster.
  # @schema {"type": ["integer", "null"], "enum": [1, 3, 5, 7, null]}
  founders: null
  # The number of voters before this upgrade. Empty: the chart asks the running cluster. Set it only to remove voters,
  # and only if a tool renders the chart without asking the cluster.
  # @schema {"type": ["integer", "null"], "minimum": 0}
  before: null
  # `true` ends all pods and keeps their volumes and the members. With `false` again, all continue from there.
  stopped: false
  # Puts each voter on another machine, so that the loss of a machine costs one vote. Set `false` if the Kubernetes
  # cluster has fewer machines than voters.
  apart: true
  # CPU and memory of each voter. Set no CPU limit: if it slows the president down, the others take it for dead.
  # Half of the limit is heap. With an archive or a journal in a database, 512Mi leave no room for `kubectl exec`.
  # @schema {"additionalProperties": true}
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 768Mi}
  # Labels of the machines on which voters may run.
  # @schema {"additionalProperties": {"type": "string"}}
  nodeSelector: {}
  # Taints of machines that voters tolerate.
  # @schema {"items": {"type": "object"}}
  tolerations: []
  # The priority class of the voters' pods.
  priorityClassName: ""

# Where voters keep their promises and votes.
storage:
  # `disk`: a volume for each voter. `database`: PostgreSQL, for Kubernetes clusters without volumes. `none`: nothing is
  # kept, and all is lost with the pod. `none` is only for a single voter: a voter that forgets its votes can cause two
  # holders of one lock.
  # @schema {"enum": ["disk", "database", "none"]}
  journal: disk
  # Confirms that all locks, events and fencing tokens may be lost. `none` needs it.
  mayBeLost: false
  # The size of each volume.
  size: 8Gi
  # The storage class of the volumes; empty: the default of the Kubernetes cluster.
  className: ""
  # The database for `storage.journal=database`.
  database:
    # `jdbc:postgresql://host:5432/synod`
    url: ""
    # The secret with the database's `username` and `password`.
    secret: ""

# The archive keeps all events for ever.
archive:
  # `jdbc:postgresql://host:5432/synod`, shared by all nodes, or `h2`, a file on each volume. Empty: no archive.
  url: ""
  # The secret with the database's `username` and `password`.
  secret: ""

# Who may use the cluster.
security:
  # The secret with `callers.yaml`, which says who may do what. Changes take effect without a restart.
  callersSecret: ""
  # The secret with the `token` for the chart's own jobs. The token needs these rights: `cluster:read:*`,
  # `cluster:members:*`, `locks:acquire:helm-test`, `sessions:open:*`, `topics:read:synod.locks`.
  tokenSecret: ""
  # Lets everybody who can reach the pods do everything, and even take part as a node. For a laptop.
  open: false

# Certificates for the API and between the nodes. Nodes identify each other by the host names in their certificates.
tls:
  # `cert-manager`: cert-manager issues the API's certificate, and its CSI driver, which must be installed, one for each
  # node. A node's key never leaves its machine, so no node can speak for another. `secrets`: you supply all
  # certificates in secrets. `none`: no TLS.
  # @schema {"enum": ["none", "cert-manager", "secrets"]}
  source: none
  # The issuer that signs, for `cert-manager`.
  issuer:
    # The issuer's name.
    name: ""
    # The issuer's kind.
    # @schema {"enum": ["Issuer", "ClusterIssuer"]}
    kind: Issuer
  # For `secrets`: the secret of the API, with `tls.crt`, `tls.key` and `ca.crt`. The certificate must include the names
  # of both services.
  apiSecret: ""
  # For `secrets`: the first part of the names of the nodes' secrets. With `synod-peer`, pod 0 uses `synod-peer-0`. Each
  # pod can read them all.
  peerSecrets: ""

# Settings of the server by name, for example `synod.consensus.patience: 1s`. `synod server --help` lists them.
# @schema {"additionalProperties": {"type": ["string", "integer", "boolean"]}}
settings: {}

# Which pods can connect to the voters.
networkPolicy:
  # Allows only `clients` and `scrapers`, other nodes, and pods with the label `synod.dev/inject: "true"`.
  enabled: false
  # Who may use the API, as peers of a NetworkPolicy; empty: all pods of the namespace.
  # @schema {"items": {"type": "object"}}
  clients: []
  # Who may read health and metrics, as peers of a NetworkPolicy; empty: everybody. Kubelets always may.
  # @schema {"items": {"type": "object"}}
  scrapers: []

# Objects that Prometheus and Grafana find by themselves.
metrics:
  # Creates a ServiceMonitor for the Prometheus operator.
  serviceMonitor: false
  # Creates a PrometheusRule with the alerts of `alerts/synod.yaml`.
  alerts: false
  # Creates a ConfigMap with the dashboard of `dashboards/synod.json`, labelled `grafana_dashboard` for Grafana's
  # sidecar.
  dashboard: false
  # More labels for these three objects, if your operator selects by labels.
  # @schema {"additionalProperties": {"type": "string"}}
  labels: {}

# Observers beside applications. A webhook adds one to each pod with the label `synod.dev/inject: "true"`. One release
# in a Kubernetes cluster runs the webhook for all. See docs/kubernetes.md, also for sidecars without a webhook.
sidecars:
  # Starts the webhook.
  enabled: false
  # CPU and memory of each sidecar. A pod can set its own by the annotations `synod.dev/memory` and `synod.dev/cpu`.
  # A sidecar has the same state as the voters. The largest one needs a limit of 512Mi.
  # @schema {"additionalProperties": true}
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  # Other clusters that pods may name in the annotation `synod.dev/cluster`: the id of each cluster and its members, for
  # example `shop.orders: 1=orders-synod-0.orders-synod-peers.shop.svc:7172`.
  # @schema {"additionalProperties": {"type": "string"}}
  clusters: {}
  # For `tls.source=secrets`: the secret in each application's namespace with `tls.crt` for the DNS name
  # `synod-observer`, `tls.key` and `ca.crt`. With cert-manager each pod gets its own certificate; the issuer must exist
  # in that namespace.
  peerSecret: synod-observer
  # Labels of the namespaces whose pods may have a sidecar; empty: all. A sidecar asks its pod for no token, so
  # everybody who can create pods there can do everything in the cluster. Only `networkPolicy.enabled` keeps out the
  # sidecars that others add by hand.
  # @schema {"additionalProperties": {"type": "string"}}
  namespaces: {}
  # How the API server of Kubernetes calls the webhook.
  webhook:
    # What happens to a labelled pod while no webhook answers. `Ignore`: the pod starts without a sidecar, and its
    # application says that it finds no coordinator. `Fail`: Kubernetes refuses the pod, and its controller tries again.
    # @schema {"enum": ["Ignore", "Fail"]}
    failurePolicy: Ignore
    # The API servers' addresses, as peers of a NetworkPolicy. Only they may call the webhook; empty: everybody may.
    # @schema {"items": {"type": "object"}}
    callers: []
    # The secret with `tls.crt` and `tls.key` for the service's name; empty: cert-manager makes the certificate.
    secret: ""
    # With `secret`: the certificate of the authority that signed it, in PEM.
    authority: ""
