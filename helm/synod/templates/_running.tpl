{{/*
What Kubernetes has of this release, as JSON. All of it is empty if a tool renders the chart without asking Kubernetes.
  voters, founders, clusterId, restored, journal: of the cluster that runs, or whose data an uninstall has left
  claim: the StatefulSet's template for volumes, and size: its size as the values wrote it
  runs: whether there is a StatefulSet or a pod
  hasPods: whether a pod is there and does not end
  voting: the numbers of the pods that are ready, and tls: their tls.source
*/}}
{{- define "synod.found" -}}
{{- if not (hasKey . "synodFound") -}}
{{- $_ := set . "synodFound" (include "synod.lookUp" .) -}}
{{- end -}}
{{- .synodFound -}}
{{- end -}}

{{- define "synod.lookUp" -}}
{{- $name := include "synod.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $name -}}
{{- $record := dig "data" dict (lookup "v1" "ConfigMap" $namespace (printf "%s-cluster" $name)) -}}
{{- $found := dict "runs" (not (empty $set)) "voting" list "tls" list -}}
{{- $hasData := or $found.runs (eq (get $record "journal") "database") -}}
{{- range until 7 -}}
  {{- $pod := lookup "v1" "Pod" $namespace (printf "%s-%d" $name .) -}}
  {{- if and $pod (not $pod.metadata.deletionTimestamp) -}}
    {{- $_ := set $found "runs" true -}}
    {{- $_ := set $found "hasPods" true -}}
    {{- if include "synod.isReady" $pod -}}
      {{- $_ := set $found "voting" (append $found.voting (toString .)) -}}
      {{- $_ := set $found "tls" (append $found.tls (include "synod.tlsOf" $pod)) -}}
    {{- end -}}
  {{- end -}}
  {{- if and $record (not $hasData) (lt . (int $record.voters)) -}}
    {{- $claim := lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-%d" $name .) -}}
    {{- $hasData = and $claim (not $claim.metadata.deletionTimestamp) -}}
  {{- end -}}
{{- end -}}
{{- if $hasData -}}
  {{- $found = merge $found $record -}}
{{- end -}}
{{- with $set -}}
  {{- $annotations := dig "metadata" "annotations" dict . -}}
  {{- $_ := set $found "claim" (dig "spec" "volumeClaimTemplates" list . | first) -}}
  {{- $_ := set $found "size" (get $annotations "synod.dev/size") -}}
  {{- /* Release 0.1.0 has no record. */ -}}
  {{- with get $annotations "synod.dev/voters" -}}
    {{- $found = merge $found (dict
        "voters" .
        "founders" (get $annotations "synod.dev/founders")
        "clusterId" (printf "%s.%s" $namespace $name)) -}}
  {{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}

{{- define "synod.isReady" -}}
{{- range dig "status" "conditions" list . -}}
{{- if and (eq .type "Ready") (eq .status "True") }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{- define "synod.tlsOf" -}}
{{- $source := "none" -}}
{{- range dig "spec" "volumes" list . -}}
{{- if eq .name "peer" }}{{ $source = ternary "cert-manager" "secrets" (hasKey . "csi") }}{{ end -}}
{{- end -}}
{{- $source -}}
{{- end -}}

{{/*
How many voters each node is told of: 1 or 3. They found a new cluster, and all others join it. A cluster that has had
three keeps them, so that its last voter is not restarted, and does not found another one.
*/}}
{{- define "synod.founders" -}}
{{- min 3 (max .Values.voters.count (include "synod.found" . | fromJson).founders) -}}
{{- end -}}

{{/* The number of voters before this upgrade; if unknown, the present one. */}}
{{- define "synod.before" -}}
{{- .Values.voters.before | default (include "synod.found" . | fromJson).voters | default .Values.voters.count | int -}}
{{- end -}}
