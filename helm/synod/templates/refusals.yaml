{{- /* Renders nothing. Refuses values that must not be installed, and says what to change. */}}
{{- $count := int .Values.voters.count }}
{{- $before := include "synod.before" . | int }}
{{- $found := include "synod.found" . | fromJson }}
{{- $name := include "synod.name" . }}
{{- $kubectl := printf "kubectl -n %s" .Release.Namespace }}

{{- if eq (mod $count 2) 0 }}
{{- fail (printf "voters.count is %d: an even number survives no more failures than one voter fewer. Set it to 1, 3, 5 or 7." $count) }}
{{- end }}
{{- if and (eq $count 1) (not .Values.voters.alone) }}
{{- fail "voters.count is 1: nobody takes over while its pod is away. Set it to 3, or voters.alone=true if that is meant." }}
{{- end }}
{{- if and $found.voters (not $found.runs) (le (mul 2 $count) $before) }}
{{- fail (printf "The data of %d voters is still there, and voters.count=%d would be no majority of them. Install with voters.count=%d, and then shrink. For a new cluster, first delete the claims data-%s-* and the ConfigMap %s-cluster." $before $count $before $name $name) }}
{{- end }}
{{- if gt (sub $before $count) 2 }}
{{- fail (printf "voters.count shrinks from %d to %d, below the majority that the present voters need. Shrink by two at a time: set it to %d first." $before $count (sub $before 2)) }}
{{- end }}
{{- if and .Values.voters.stopped (ne $before $count) }}
{{- fail (printf "voters.stopped is true and voters.count changes from %d to %d: nobody is there to agree on that. Leave it at %d, and change it when they run." $before $count $before) }}
{{- end }}
{{- if and .Values.voters.repair (ne $before $count) }}
{{- fail (printf "voters.repair is true and voters.count changes from %d to %d. Repair first, and change it when all vote." $before $count) }}
{{- end }}

{{- /*
Kubernetes restarts the last pod first, and waits until it is ready. It does not wait for a lower one that is away, and
an update ignores the disruption budget. So only the last pods may be away, and none of those that stay if others leave.
If no pod votes, the last one would wait for ever for the others, which Kubernetes does not replace before it is ready.
*/}}
{{- if and $found.runs (not .Values.voters.stopped) (not .Values.voters.repair) }}
{{- $away := list }}
{{- $isUnsafe := and $found.hasPods (not $found.voting) (gt $before 1) }}
{{- range until (min $before $count | int) }}
{{- $votes := has (toString .) $found.voting }}
{{- if not $votes }}{{ $away = append $away (printf "%s-%d" $name .) }}{{ end }}
{{- if and $away (or $votes (gt $before $count)) }}{{ $isUnsafe = true }}{{ end }}
{{- end }}
{{- if $isUnsafe }}
{{- fail (printf "%s does not vote, and this upgrade could stop another voter or never end. Nothing was changed. Wait until all pods are ready. If this upgrade is the repair: 1. Add --set voters.repair=true, which restarts no pod. 2. Run '%s delete pod %s', and wait until it is ready. 3. Upgrade with --set voters.repair=false." (join " and " $away) $kubectl (join " " $away)) }}
{{- end }}
{{- end }}
{{- if and (not .Values.voters.stopped) (gt (max $before $count) 1) }}
{{- with without $found.tls .Values.tls.source }}
{{- fail (printf "tls.source changes from %s to %s: old and new pods would refuse each other. All voters must stop once, and applications may lose their sessions: 1. Add --set voters.stopped=true. 2. When the pods are gone, upgrade with --set voters.stopped=false." (first .) $.Values.tls.source) }}
{{- end }}
{{- end }}

{{- if and .Values.restore.file $found.clusterId (ne .Values.restore.file (toString $found.restored)) }}
{{- fail (printf "restore.file is set, but the cluster %s has data here. A restore makes a new cluster: uninstall this one and delete the claims data-%s-*, or install under another name." $found.clusterId $name) }}
{{- end }}
{{- if and $found.clusterId (ne (include "synod.clusterId" .) (toString $found.clusterId)) }}
{{- fail (printf "clusterId is %s, but the data here is of the cluster %s: that never changes. Leave clusterId out." .Values.clusterId $found.clusterId) }}
{{- end }}
{{- range $setting := list "synod.cluster.id" "synod.cluster.members" "synod.cluster.alone" "synod.node.id" }}
{{- if hasKey $.Values.settings $setting }}
{{- fail (printf "settings has %s, which the chart and its jobs must know. Use clusterId and voters.count instead." $setting) }}
{{- end }}
{{- end }}

{{- if eq (.Values.image.tag | toString) "latest" }}
{{- fail "image.tag is latest: pods that start on different days would run different versions. Name one, or leave it out for the chart's own." }}
{{- end }}

{{- if eq .Values.storage.journal "none" }}
{{- if gt $count 1 }}
{{- fail (printf "storage.journal is none with %d voters: one that forgets its votes breaks the promises of all. Set it to disk, or to database where there are no volumes." $count) }}
{{- end }}
{{- if not .Values.storage.mayBeLost }}
{{- fail "storage.journal is none: all locks, events and fencing tokens are lost with the pod. Set it to disk, or storage.mayBeLost=true if that is meant." }}
{{- end }}
{{- end }}
{{- if and (eq .Values.storage.journal "database") (not (and .Values.storage.database.url .Values.storage.database.secret)) }}
{{- fail "storage.journal is database: set storage.database.url, and storage.database.secret to the secret with its username and password." }}
{{- end }}
{{- if and (eq .Values.storage.journal "database") (eq .Values.archive.url "h2") }}
{{- fail "archive.url is h2, a file on a volume, and storage.journal=database has none. Set archive.url to a database of PostgreSQL." }}
{{- end }}
{{- if and $found.journal (ne .Values.storage.journal (toString $found.journal)) }}
{{- fail (printf "storage.journal changes from %s to %s: the voters would forget all their votes. Leave it, or install a new cluster under another name." $found.journal .Values.storage.journal) }}
{{- end }}
{{- with $found.claim }}
{{- $size := .spec.resources.requests.storage }}
{{- if not (has $.Values.storage.size (list $size $found.size)) }}
{{- $patch := printf "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"%s\"}}}}" $.Values.storage.size }}
{{- fail (printf "storage.size changes from %s to %s, and Kubernetes cannot change that in a StatefulSet. To enlarge the volumes while all voters run: 1. For each voter N, run: %s patch pvc data-%s-N --patch '%s' 2. Run: %s delete statefulset %s --cascade=orphan 3. Repeat this upgrade." $size $.Values.storage.size $kubectl $name $patch $kubectl $name) }}
{{- end }}
{{- if ne $.Values.storage.className (.spec.storageClassName | default "") }}
{{- fail (printf "storage.className changes, and Kubernetes cannot change that in a StatefulSet. 1. Run: %s delete statefulset %s --cascade=orphan 2. Repeat this upgrade. 3. Delete the claim and the pod of one voter at a time, and wait until it is ready again." $kubectl $name) }}
{{- end }}
{{- end }}

{{- if and .Values.backup.schedule (not .Values.backup.claim) }}
{{- fail "backup.schedule is set: create a PersistentVolumeClaim for the files, and set backup.claim to its name." }}
{{- end }}
{{- if and .Values.restore.claim (not .Values.restore.file) }}
{{- fail "restore.claim is set, but the cluster would begin empty. Set restore.file to the name of the backup." }}
{{- end }}
{{- if and .Values.restore.file (eq (include "synod.clusterId" .) (printf "%s.%s" .Release.Namespace $name)) }}
{{- fail "restore.file is set: a restored cluster needs an id that no earlier one had, so that old nodes and sidecars cannot reach it. Set clusterId, for example to today's date." }}
{{- end }}
{{- if and .Values.restore.file (ne .Values.storage.journal "disk") }}
{{- fail "restore.file is set: a restore writes to volumes. Set storage.journal to disk." }}
{{- end }}

{{- if not .Values.security.open }}
{{- if not .Values.security.callersSecret }}
{{- fail "Nothing says who may do what. Set security.callersSecret to the secret with callers.yaml, or security.open=true if everybody who can reach the pods may do everything." }}
{{- end }}
{{- if eq .Values.tls.source "none" }}
{{- fail "tls.source is none: everybody who can reach the pods could take part as a node, and read tokens on the network. Set it to cert-manager or secrets, or security.open=true if that is meant." }}
{{- end }}
{{- end }}
{{- if and .Values.security.callersSecret (not .Values.security.tokenSecret) }}
{{- fail "security.callersSecret is set and security.tokenSecret is not: the chart's own jobs need a token, to change the members for instance. values.yaml lists its rights." }}
{{- end }}
{{- if and .Values.security.serviceAccounts.enabled (not .Values.security.callersSecret) }}
{{- fail "security.serviceAccounts.enabled is true, and nothing gives them rights. List their subjects in security.callersSecret." }}
{{- end }}
{{- if and (eq .Values.tls.source "cert-manager") (not .Values.tls.issuer.name) }}
{{- fail "tls.source is cert-manager: set tls.issuer.name to the issuer that signs." }}
{{- end }}
{{- if and (eq .Values.tls.source "secrets") (not (and .Values.tls.apiSecret .Values.tls.peerSecrets)) }}
{{- fail "tls.source is secrets: set tls.apiSecret and tls.peerSecrets." }}
{{- end }}

{{- if or (and .Values.sidecars.enabled (not .Values.sidecars.namespaces)) (and .Values.sidecars.namespaces (kindIs "map" .Values.sidecars.namespaces)) }}
{{- fail "Everybody who can create pods beside a sidecar can read its certificate, and with it all data. List the names of the namespaces that you trust that far in sidecars.namespaces." }}
{{- end }}
{{- if and .Values.sidecars.enabled .Values.sidecars.webhook.secret (not .Values.sidecars.webhook.authority) }}
{{- fail "sidecars.webhook.secret is set and sidecars.webhook.authority is not: the API server would trust no webhook. Set it to the certificate of who signed that secret's." }}
{{- end }}
{{- /* Helm knows kinds only if it has asked Kubernetes. */}}
{{- if and (.Capabilities.APIVersions.Has "apps/v1/StatefulSet") (not (.Capabilities.APIVersions.Has "cert-manager.io/v1")) }}
{{- if eq .Values.tls.source "cert-manager" }}
{{- fail "tls.source is cert-manager, which is not installed. Install it, or set tls.source=secrets." }}
{{- end }}
{{- if and .Values.sidecars.enabled (not .Values.sidecars.webhook.secret) }}
{{- fail "The webhook needs a certificate, and cert-manager is not installed. Install it, or set sidecars.webhook.secret and sidecars.webhook.authority." }}
{{- end }}
{{- end }}
