{{- if .Values.networkPolicy.enabled }}
# Who can connect to the voters. Their own connections are not limited: databases, issuers of tokens.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "synod.metadata" (list . "voter" "") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "synod.selector" (list . "voter") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: api}]
      from:
        # The chart's own jobs.
        - podSelector: {matchLabels: {app.kubernetes.io/instance: {{ .Release.Name | quote }}}}
        {{- toYaml (.Values.networkPolicy.clients | default (list (dict "podSelector" dict))) | nindent 8 }}
    - ports: [{port: peers}]
      from:
        - podSelector:
            matchLabels: {{- include "synod.selector" (list . "voter") | nindent 14 }}
        # Applications with an observer beside them, in the namespaces that may have one.
        - namespaceSelector: {{- include "synod.sidecarNamespaces" . | nindent 12 }}
          podSelector: {matchLabels: {synod.dev/inject: "true"}}
    - ports: [{port: health}]
      {{- with .Values.networkPolicy.scrapers }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
