# A restored cluster with backups, service accounts and sidecars, and the values that a platform asks for.
image: {digest: "sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}
clusterId: second
restore: {claim: backups, file: synod-20270108T031500Z.snapshot, above: "1799433000000003"}
backup: {claim: backups, schedule: 15 3 * * *}
tls: {source: secrets, apiSecret: synod-api, peerSecrets: synod-peer}
security:
  callersSecret: synod-callers
  tokenSecret: synod-token
  serviceAccounts: {enabled: true}
networkPolicy: {enabled: true}
sidecars:
  enabled: true
  namespaces: [shop]
  webhook: {secret: synod-webhook, authority: signed}
voters:
  nodeSelector: {pool: system}
  tolerations: [{key: system, operator: Exists}]
  priorityClassName: high
  partition: 2
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: noisy}}}
  extraEnv: [{name: JAVA_OPTS, value: -XX:MaxRAMPercentage=40}]
  extraEnvFrom: [{secretRef: {name: tracing}}]
  extraVolumes: [{name: database-authority, configMap: {name: database-authority}}]
  extraVolumeMounts: [{name: database-authority, mountPath: /etc/database}]
jobs:
  podAnnotations: {sidecar.istio.io/inject: "false"}
service: {annotations: {balancer: internal}}
serviceAccount: {annotations: {role: synod}}
commonLabels: {team: platform, app.kubernetes.io/name: other}
commonAnnotations: {owner: platform}
podLabels: {tier: system}
podAnnotations: {scanned: "true"}
openShift: true
