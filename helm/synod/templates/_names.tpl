{{/* Names, labels and addresses. */}}

{{/* The release's name, with the chart's where that is not in it. Short enough for what Kubernetes appends to it. */}}
{{- define "synod.name" -}}
{{- $name := ternary .Release.Name (printf "%s-synod" .Release.Name) (contains "synod" .Release.Name) -}}
{{- $name | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/* What the pods of one kind have in common: call it with (list $ "voter"). */}}
{{- define "synod.selector" -}}
app.kubernetes.io/name: synod
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end -}}

{{- define "synod.labels" -}}
{{ include "synod.selector" . }}
app.kubernetes.io/version: {{ (first .).Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ (first .).Release.Service }}
helm.sh/chart: {{ (first .).Chart.Name }}-{{ (first .).Chart.Version }}
{{- end -}}

{{/* Helm renders refusals.yaml late, so this must come before any template reads a value that may be missing. */}}
{{- define "synod.refuseOlderValues" -}}
{{- if not .Values.jobs -}}
{{- fail "--reuse-values keeps the defaults of the older chart, which lacks values of this one. Use --reset-then-reuse-values." -}}
{{- end -}}
{{- end -}}

{{/* The metadata of an object: call it with (list $ "voter" "-the-end-of-its-name"), and perhaps annotations and labels. */}}
{{- define "synod.metadata" -}}
{{- $ := first . -}}
{{- $more := concat (slice . 3) (list dict dict) -}}
{{- include "synod.refuseOlderValues" $ -}}
name: {{ include "synod.name" $ }}{{ index . 2 }}
namespace: {{ $.Release.Namespace | quote }}
labels: {{- merge (include "synod.labels" (slice . 0 2) | fromYaml) (index $more 1) $.Values.commonLabels | toYaml | nindent 2 }}
{{- with merge dict (first $more) $.Values.commonAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "synod.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ with .Values.image.digest }}@{{ . }}{{ end }}
{{- end -}}

{{/* Clusters that can reach each other need different ones. */}}
{{- define "synod.clusterId" -}}
{{- $standard := printf "%s.%s" .Release.Namespace (include "synod.name" .) -}}
{{ .Values.clusterId | default (include "synod.found" . | fromJson).clusterId | default $standard }}
{{- end -}}

{{/* The domain in which each voter has a name of its own, which its certificate carries. */}}
{{- define "synod.peersDomain" -}}
{{ include "synod.name" . }}-peers.{{ .Release.Namespace }}.svc
{{- end -}}

{{/* Where voter number (last .) is reached by its peers, counted from 0 as pods are. */}}
{{- define "synod.address" -}}
{{ include "synod.name" (first .) }}-{{ last . }}.{{ include "synod.peersDomain" (first .) }}:7172
{{- end -}}

{{/* The addresses of the first (last .) voters, with blanks between them. */}}
{{- define "synod.addresses" -}}
{{- $ := first . -}}
{{- range until (last . | int) }}{{ include "synod.address" (list $ .) }} {{ end -}}
{{- end -}}

{{/* The members that found a new cluster. New nodes ask these first. */}}
{{- define "synod.members" -}}
{{- $members := list -}}
{{- range until (include "synod.founders" . | int) -}}
{{- $members = append $members (printf "%d=%s" (add1 .) (include "synod.address" (list $ .))) -}}
{{- end -}}
{{- join "," $members -}}
{{- end -}}

{{- define "synod.url" -}}
{{ ternary "http" "https" (eq .Values.tls.source "none") }}://{{ include "synod.name" . }}.{{ .Release.Namespace }}.svc:7171
{{- end -}}

{{- define "synod.apiSecret" -}}
{{ ternary (printf "%s-api-tls" (include "synod.name" .)) .Values.tls.apiSecret (eq .Values.tls.source "cert-manager") }}
{{- end -}}
