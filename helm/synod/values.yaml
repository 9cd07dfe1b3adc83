# The comments here are the documentation: README.md and values.schema.json are written from them (see README.md).

# The image of the coordinator. The chart's jobs use it too.
image:
  # The image's repository.
  repository: synod/coordinator
  # The image's version; empty: the chart's own. Never `latest`: nodes of different versions may not understand each
  # other.
  tag: ""
  # The image's digest, `sha256:…`. If it is set, it decides instead of the tag.
  # @schema {"pattern": "^(sha256:[0-9a-f]{64})?$"}
  digest: ""
  # When Kubernetes pulls the image.
  # @schema {"enum": ["Always", "IfNotPresent", "Never"]}
  pullPolicy: IfNotPresent
  # Names of the secrets for pulling the image.
  # @schema {"items": {"type": "string"}}
  pullSecrets: []

# The cluster's id, which never changes. Empty: that of the data that is there; for a new cluster, `NAMESPACE.NAME`. A
# restore needs a new one.
# @schema {"pattern": "^[A-Za-z0-9._-]*$"}
clusterId: ""

# The nodes that vote.
voters:
  # The number of voters. Change it by `helm upgrade`, which also changes the cluster's members: it removes a voter
  # before its pod ends, and adds a voter when its pod runs. `kubectl scale` does not change the members; use it only to
  # stop all voters and start them again.
  # @schema {"enum": [1, 3, 5, 7]}
  count: 3
  # Allows a single voter. No other node takes over while its pod is away. For a laptop.
  alone: false
  # The number of voters before this upgrade. Empty: the chart asks the running cluster. Set it only to remove voters,
  # and only if a tool renders the chart without asking the cluster.
  # @schema {"type": ["integer", "null"], "minimum": 0}
  before: null
  # `true` ends all pods and keeps their volumes and the members. With `false` again, all continue from there.
  stopped: false
  # `true` allows an upgrade while a voter is away, to repair it. Kubernetes then restarts no voter: a pod gets the
  # change when you delete it. Set `false` again afterwards.
  repair: false
  # An upgrade restarts only the pods from this number on, so that you can try it on the last one.
  # @schema {"minimum": 0}
  partition: 0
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
  # The affinity of the voters' pods. `apart` adds to it.
  # @schema {"additionalProperties": true}
  affinity: {}
  # More variables of the voters, also from secrets. One with the name of the chart's own, such as `JAVA_OPTS`,
  # replaces that.
  # @schema {"items": {"type": "object", "required": ["name"]}}
  extraEnv: []
  # Secrets and ConfigMaps with more variables, as in `envFrom`.
  # @schema {"items": {"type": "object"}}
  extraEnvFrom: []
  # More volumes of the voters' pods.
  # @schema {"items": {"type": "object"}}
  extraVolumes: []
  # Where the voters mount them.
  # @schema {"items": {"type": "object"}}
  extraVolumeMounts: []

# Where voters keep their promises and votes.
storage:
  # `disk`: a volume for each voter. `database`: PostgreSQL, for Kubernetes clusters without volumes. `none`: nothing is
  # kept, and all is lost with the pod. `none` is only for a single voter: a voter that forgets its votes can cause two
  # holders of one lock.
  # @schema {"enum": ["disk", "database", "none"]}
  journal: disk
  # Confirms that all locks, events and fencing tokens may be lost. `none` needs it.
  mayBeLost: false
  # The size of each volume. To enlarge them, follow the steps that `helm upgrade` prints.
  size: 8Gi
  # The storage class of the volumes; empty: the default of the Kubernetes cluster.
  className: ""
  # The database for `storage.journal=database`.
  database:
    # `jdbc:postgresql://host:5432/synod`
    url: ""
    # The secret with the database's `username` and `password`.
    secret: ""

# Scheduled backups, to files such as `synod-20270108T031500Z.snapshot`.
backup:
  # When, as a cron expression in UTC, for example `15 3 * * *`. Empty: no backups.
  schedule: ""
  # The PersistentVolumeClaim for the files. You create it, so that it outlasts the release.
  claim: ""
  # How many backups of this cluster are kept. Those of other clusters are never deleted.
  # @schema {"minimum": 1}
  keep: 14
  # CPU and memory for a backup or a restore. The largest state needs a limit of 512Mi.
  # @schema {"additionalProperties": true}
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 512Mi}

# Begins a new cluster from a backup. It needs `clusterId`, and empty volumes.
restore:
  # The name of the backup's file. Empty: the cluster begins empty.
  file: ""
  # The PersistentVolumeClaim with that file. The first three voters must be able to mount it at once. Empty: their pods
  # wait until you have copied the file into them.
  claim: ""
  # Only if a clock is wrong: the largest fencing token of the last cluster, as for `synod restore --above`.
  # @schema {"pattern": "^[0-9]*$"}
  above: ""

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
  # `cluster:members:*`, `locks:acquire:helm-test`, `sessions:open:*`, `topics:read:synod.locks`, and for backups
  # `cluster:snapshot:*`.
  tokenSecret: ""
  # Tokens of Kubernetes' service accounts. `callers.yaml` names such a caller by its `subject`.
  serviceAccounts:
    # Lets voters and sidecars accept them.
    enabled: false
    # The audience that a token must have. Give each cluster of Synod its own.
    # @schema {"minLength": 1}
    audience: synod
    # Where the API server has the keys that sign the tokens. Nodes send their own token there.
    keys: https://kubernetes.default.svc/openid/v1/jwks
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
  # The names of the namespaces whose pods may have a sidecar; the webhook needs them. Everybody who can create pods
  # there can read a sidecar's certificate, which is trusted like a voter's. With callers, each of them needs a copy of
  # `security.callersSecret`.
  # @schema {"type": ["array", "object"], "items": {"type": "string"}}
  namespaces: []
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
    # CPU and memory of each of its two pods.
    # @schema {"additionalProperties": true}
    resources:
      requests: {cpu: 100m, memory: 192Mi}
      limits: {memory: 192Mi}
    # Labels of the machines on which it may run; empty: as for the voters.
    # @schema {"additionalProperties": {"type": "string"}}
    nodeSelector: {}
    # Taints of machines that it tolerates; empty: as for the voters.
    # @schema {"items": {"type": "object"}}
    tolerations: []
    # Its priority class; empty: as for the voters.
    priorityClassName: ""

# The pods that change the members, take backups and run `helm test`.
jobs:
  # CPU and memory of each, but for backups.
  # @schema {"additionalProperties": true}
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 192Mi}
  # Labels of the machines on which they may run; empty: as for the voters.
  # @schema {"additionalProperties": {"type": "string"}}
  nodeSelector: {}
  # Taints of machines that they tolerate; empty: as for the voters.
  # @schema {"items": {"type": "object"}}
  tolerations: []
  # Their priority class; empty: as for the voters.
  priorityClassName: ""
  # More annotations of these pods, for example to keep out the proxy of a service mesh.
  # @schema {"additionalProperties": {"type": "string"}}
  podAnnotations: {}

# The service that clients call.
service:
  # Its annotations.
  # @schema {"additionalProperties": {"type": "string"}}
  annotations: {}

# The service account of all pods of the chart.
serviceAccount:
  # Its annotations.
  # @schema {"additionalProperties": {"type": "string"}}
  annotations: {}

# More labels of all objects and pods.
# @schema {"additionalProperties": {"type": "string"}}
commonLabels: {}

# Annotations of all objects.
# @schema {"additionalProperties": {"type": "string"}}
commonAnnotations: {}

# More labels of all pods.
# @schema {"additionalProperties": {"type": "string"}}
podLabels: {}

# Annotations of all pods.
# @schema {"additionalProperties": {"type": "string"}}
podAnnotations: {}

# The security context of all pods. Sidecars get its user, group and profile. `null` removes a key.
# @schema {"additionalProperties": true}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

# The security context of all containers, also of sidecars.
# @schema {"additionalProperties": true}
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# `true` leaves user and groups to OpenShift, which refuses pods that name their own. Empty: the chart asks Kubernetes
# whether it is OpenShift.
# @schema {"type": ["boolean", "null"]}
openShift: null
