{{/* A voter's settings, as the environment that the server reads them from. */}}
{{- define "synod.settings" -}}
- {name: SYNOD_CLUSTER_ID, value: {{ include "synod.clusterId" . | quote }}}
- {name: SYNOD_CLUSTER_MEMBERS, value: {{ include "synod.members" . | quote }}}
{{- if eq (include "synod.founders" .) "1" }}
- {name: SYNOD_CLUSTER_ALONE, value: "true"}
{{- end }}
- name: POD_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
# A pod that is not a member yet joins the cluster. Its id comes from its name; this is its address.
- {name: SYNOD_PEER_ADVERTISED, value: "$(POD_NAME).{{ include "synod.peersDomain" . }}:7172"}
- {name: SERVER_ADDRESS, value: "0.0.0.0"}
# The heap's part of the container's memory. Java's default is a quarter.
- {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=50"}
{{- if eq .Values.storage.journal "database" }}
- {name: SYNOD_JOURNAL_TYPE, value: jpa}
- {name: SYNOD_JOURNAL_URL, value: {{ .Values.storage.database.url | quote }}}
{{ include "synod.credentials" (list "JOURNAL" .Values.storage.database.secret) }}
{{- else }}
- {name: SYNOD_NODE_DATADIR, value: /var/lib/synod}
# A damaged node, or a removed one that is added again, takes a new id by itself.
- {name: SYNOD_NODE_ONDAMAGE, value: replace}
{{- end }}
{{- with .Values.archive.url }}
- {name: SYNOD_ARCHIVE_URL, value: {{ . | quote }}}
{{- end }}
{{- with .Values.archive.secret }}
{{ include "synod.credentials" (list "ARCHIVE" .) }}
{{- end }}
{{- if .Values.security.open }}
- {name: SYNOD_SECURITY_OPEN, value: "true"}
{{- end }}
{{- include "synod.callerSettings" . }}
{{- if ne .Values.tls.source "none" }}
- {name: SERVER_SSL_BUNDLE, value: api}
{{ include "synod.bundle" (list "API" "/etc/synod/api") }}
- {name: SYNOD_PEER_SSLBUNDLE, value: peer}
{{ include "synod.bundle" (list "PEER" (ternary "/etc/synod/peer" "/etc/synod/peer/$(POD_NAME)" (eq .Values.tls.source "cert-manager"))) }}
{{- end }}
{{- range $name, $value := .Values.settings }}
{{ include "synod.setting" (list $name $value) }}
{{- end }}
{{- end -}}

{{/* How voters and sidecars know their callers. */}}
{{- define "synod.callerSettings" -}}
{{- if .Values.security.callersSecret }}
- {name: SYNOD_SECURITY_CALLERS, value: /etc/synod/callers/callers.yaml}
{{- end }}
{{- with .Values.security.serviceAccounts }}
{{- if .enabled }}
- {name: SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_JWKSETURI, value: {{ .keys | quote }}}
- {name: SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES, value: {{ .audience | quote }}}
- {name: SYNOD_SECURITY_ISSUER_AUTHORITY, value: /etc/synod/kubernetes/ca.crt}
- {name: SYNOD_SECURITY_ISSUER_TOKENFILE, value: /etc/synod/kubernetes/token}
{{- end }}
{{- end }}
{{- end -}}

{{/*
Variables without doubles, which Kubernetes may refuse: call it with (list "variables, as YAML" more). The last one of a
name wins, at the place of the first, since others may refer to it.
*/}}
{{- define "synod.environment" -}}
{{- $names := list -}}
{{- $variables := dict -}}
{{- range concat (first . | fromYamlArray) (last .) -}}
{{- $names = append $names .name -}}
{{- $_ := set $variables .name . -}}
{{- end -}}
{{- $lines := list -}}
{{- range uniq $names }}{{ $lines = append $lines (printf "- %s" (get $variables . | toRawJson)) }}{{ end -}}
{{- join "\n" $lines -}}
{{- end -}}

{{/* One of the values' settings. Helm reads numbers as floats, and would write a million as 1e+06. */}}
{{- define "synod.setting" -}}
{{- $value := ternary (last . | int64) (last .) (kindIs "float64" (last .)) -}}
- {name: {{ first . | replace "." "_" | replace "-" "" | upper }}, value: {{ $value | toString | quote }}}
{{- end -}}

{{- define "synod.credentials" -}}
- name: SYNOD_{{ first . }}_USERNAME
  valueFrom: {secretKeyRef: {name: {{ last . }}, key: username}}
- name: SYNOD_{{ first . }}_PASSWORD
  valueFrom: {secretKeyRef: {name: {{ last . }}, key: password}}
{{- end -}}

{{/* A bundle of certificates in a directory. The server reads them again when they change. */}}
{{- define "synod.bundle" -}}
{{- $prefix := printf "SPRING_SSL_BUNDLE_PEM_%s" (first .) -}}
- {name: {{ $prefix }}_KEYSTORE_CERTIFICATE, value: "file:{{ last . }}/tls.crt"}
- {name: {{ $prefix }}_KEYSTORE_PRIVATEKEY, value: "file:{{ last . }}/tls.key"}
- {name: {{ $prefix }}_KEYSTORE_VERIFYKEYS, value: "true"}
- {name: {{ $prefix }}_TRUSTSTORE_CERTIFICATE, value: "file:{{ last . }}/ca.crt"}
- {name: {{ $prefix }}_RELOADONUPDATE, value: "true"}
{{- end -}}
