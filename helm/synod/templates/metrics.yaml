{{- if .Values.metrics.serviceMonitor }}
# Scrapes each node, also while it is not ready.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "synod.metadata" (list . "metrics" "" dict .Values.metrics.labels) | nindent 2 }}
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
metadata: {{- include "synod.metadata" (list . "metrics" "" dict .Values.metrics.labels) | nindent 2 }}
spec: {{- $alerts | nindent 2 }}
{{- end }}
{{- $dashboard := .Files.Get "dashboards/synod.json" }}
{{- if and .Values.metrics.dashboard $dashboard }}
---
apiVersion: v1
kind: ConfigMap
{{- $labels := merge (dict "grafana_dashboard" "1") .Values.metrics.labels }}
metadata: {{- include "synod.metadata" (list . "metrics" "-dashboard" dict $labels) | nindent 2 }}
data:
  synod.json: | {{- $dashboard | nindent 4 }}
{{- end }}
