{{- if .Values.sidecars.enabled }}
# What the webhook adds to pods: a file for each cluster, read again for each pod.
apiVersion: v1
kind: ConfigMap
metadata: {{- include "synod.metadata" (list . "webhook" "-sidecars") | nindent 2 }}
data:
  {{ include "synod.clusterId" . }}.yaml: |
    {{- include "synod.sidecar" . | nindent 4 }}
  {{- range $id, $members := .Values.sidecars.clusters }}
  {{ $id }}.yaml: |
    {{- include "synod.sidecarOf" (list $ $id $members) | nindent 4 }}
  {{- end }}
{{- end }}
