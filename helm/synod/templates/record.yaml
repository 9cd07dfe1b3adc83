{{- if ne .Values.storage.journal "none" }}
# What the next upgrade must know of the cluster, and an install over its volumes. Like them, it outlasts an uninstall.
apiVersion: v1
kind: ConfigMap
metadata: {{- include "synod.metadata" (list . "voter" "-cluster" (dict "helm.sh/resource-policy" "keep")) | nindent 2 }}
data:
  clusterId: {{ include "synod.clusterId" . | quote }}
  founders: {{ include "synod.founders" . | quote }}
  voters: {{ .Values.voters.count | quote }}
  journal: {{ .Values.storage.journal }}
  restored: {{ .Values.restore.file | default (include "synod.found" . | fromJson).restored | default "" | quote }}
{{- end }}
