{{/* The metadata of a pod: call it with (list $ "voter" annotations). */}}
{{- define "synod.podMetadata" -}}
{{- $ := first . -}}
labels: {{- merge (include "synod.selector" (initial .) | fromYaml) $.Values.podLabels $.Values.commonLabels | toYaml | nindent 2 }}
{{- with merge dict (last .) $.Values.podAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* What all pods of the chart have in common: call it with (list $ values), whose placement defaults to the voters'. */}}
{{- define "synod.pod" -}}
{{- $ := first . -}}
{{- $own := last . -}}
serviceAccountName: {{ include "synod.name" $ }}
automountServiceAccountToken: false
# The variables that Kubernetes adds for services could be taken for settings.
enableServiceLinks: false
{{- with $.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
securityContext: {{- include "synod.podSecurityContext" $ | nindent 2 }}
{{- range $key := list "priorityClassName" "nodeSelector" "tolerations" }}
{{- with get $own $key | default (get $.Values.voters $key) }}
{{ toYaml (dict $key .) }}
{{- end }}
{{- end }}
{{- end -}}

{{/* OpenShift chooses user and groups itself, and refuses a pod that names others. */}}
{{- define "synod.podSecurityContext" -}}
{{- $context := .Values.podSecurityContext -}}
{{- $isDetected := .Capabilities.APIVersions.Has "security.openshift.io/v1" -}}
{{- if ternary .Values.openShift $isDetected (kindIs "bool" .Values.openShift) -}}
{{- $context = omit $context "runAsUser" "runAsGroup" "fsGroup" -}}
{{- end -}}
{{- toYaml $context -}}
{{- end -}}

{{- define "synod.container" -}}
image: {{ include "synod.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- toYaml .Values.containerSecurityContext | nindent 2 }}
{{- end -}}

{{/* The spec of a job's pod, but for its containers: call it with (list $ "more volumes, as YAML"). */}}
{{- define "synod.jobPod" -}}
{{- $ := first . -}}
{{ include "synod.pod" (list $ $.Values.jobs) }}
volumes:
  - name: tmp
    emptyDir: {medium: Memory, sizeLimit: 32Mi}
  {{- if ne $.Values.tls.source "none" }}
  - name: authority
    secret:
      secretName: {{ include "synod.apiSecret" $ }}
      items: [{key: ca.crt, path: ca.crt}]
  {{- end }}
  {{- range rest . }}
  {{ . }}
  {{- end }}
{{- end -}}

{{/*
The container of a job that asks the cluster for something: call it with (list $ options "a verb" "its arguments").
The options may have `resources`, one more `mount` and one more `variable`.
*/}}
{{- define "synod.verb" -}}
{{- $ := first . -}}
{{- $options := index . 1 -}}
{{ include "synod.container" $ }}
args:
  {{- range compact (slice . 2) }}
  - {{ . | quote }}
  {{- end }}
env:
  - {name: SYNOD_URL, value: {{ include "synod.url" $ | quote }}}
  {{- with $.Values.security.tokenSecret }}
  - name: SYNOD_TOKEN
    valueFrom: {secretKeyRef: {name: {{ . }}, key: token}}
  {{- end }}
  {{- with $options.variable }}
  - {{ . }}
  {{- end }}
resources: {{- $options.resources | default $.Values.jobs.resources | toYaml | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  {{- if ne $.Values.tls.source "none" }}
  - {name: authority, mountPath: /etc/synod/authority, readOnly: true}
  {{- end }}
  {{- with $options.mount }}
  - {{ . }}
  {{- end }}
{{- end -}}

{{/* What a verb needs to trust the API's certificate; nothing if it has none. */}}
{{- define "synod.trust" -}}
{{ ternary "" "--ca=/etc/synod/authority/ca.crt" (eq .Values.tls.source "none") }}
{{- end -}}
