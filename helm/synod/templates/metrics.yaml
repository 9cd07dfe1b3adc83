{{- if .Values.metrics.serviceMonitor }}
# Scrapes each node, also while it is not ready.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "synod.name" . }}
  labels: {{- include "synod.metricsLabels" . | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "synod.selector" (list . "peers") | nindent 6 }}
  endpoints:
    # The operator has a label `endpoint` too, which would replace that of the requests.
    - {port: health, path: /actuator/prometheus, interval: 15s, honorLabels: true}
{{- end }}
{{- $alerts := .Files.Get "alerts/synod.yaml" }}
{{- if and .Values.metrics.alerts $alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "synod.name" . }}
  labels: {{- include "synod.metricsLabels" . | nindent 4 }}
spec: {{- $alerts | nindent 2 }}
{{- end }}
{{- $dashboard := .Files.Get "dashboards/synod.json" }}
{{- if and .Values.metrics.dashboard $dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "synod.name" . }}-dashboard
  labels: {{- include "synod.metricsLabels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  synod.json: | {{- $dashboard | nindent 4 }}
{{- end }}

{{- define "synod.metricsLabels" -}}
{{ include "synod.labels" (list . "metrics") }}
{{- with .Values.metrics.labels }}
{{ toYaml . }}
{{- end }}
{{- end -}}
