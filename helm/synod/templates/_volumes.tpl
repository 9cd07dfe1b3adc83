{{/* Where a voter finds its files, and what is there. */}}
{{- define "synod.mounts" -}}
- {name: tmp, mountPath: /tmp}
{{- if ne .Values.storage.journal "database" }}
- {name: data, mountPath: /var/lib/synod}
{{- end }}
{{- if .Values.security.callersSecret }}
- {name: callers, mountPath: /etc/synod/callers, readOnly: true}
{{- end }}
{{- if .Values.security.serviceAccounts.enabled }}
- {name: kubernetes, mountPath: /etc/synod/kubernetes, readOnly: true}
{{- end }}
{{- if ne .Values.tls.source "none" }}
- {name: api, mountPath: /etc/synod/api, readOnly: true}
- {name: peer, mountPath: /etc/synod/peer, readOnly: true}
{{- end }}
{{- with .Values.voters.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "synod.volumes" -}}
- name: tmp
  emptyDir: {medium: Memory, sizeLimit: 64Mi}
{{- if eq .Values.storage.journal "none" }}
- name: data
  emptyDir: {}
{{- end }}
{{- with .Values.security.callersSecret }}
- name: callers
  secret: {secretName: {{ . }}}
{{- end }}
{{- if .Values.security.serviceAccounts.enabled }}
- name: kubernetes
  {{- include "synod.kubernetesVolume" . | nindent 2 }}
{{- end }}
{{- if .Values.restore.file }}
- name: backups
  {{- with .Values.restore.claim }}
  persistentVolumeClaim: {claimName: {{ . }}, readOnly: true}
  {{- else }}
  emptyDir: {}
  {{- end }}
{{- end }}
{{- with .Values.voters.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- if ne .Values.tls.source "none" }}
- name: api
  secret: {secretName: {{ include "synod.apiSecret" . }}}
- name: peer
  {{- if eq .Values.tls.source "cert-manager" }}
  # A certificate for this pod's own name. Its key exists nowhere else.
  csi:
    driver: csi.cert-manager.io
    readOnly: true
    volumeAttributes:
      csi.cert-manager.io/issuer-name: {{ .Values.tls.issuer.name }}
      csi.cert-manager.io/issuer-kind: {{ .Values.tls.issuer.kind }}
      csi.cert-manager.io/dns-names: "${POD_NAME}.{{ include "synod.peersDomain" . }}"
      csi.cert-manager.io/key-usages: digital signature,key encipherment,server auth,client auth
      {{- with (include "synod.podSecurityContext" . | fromYaml).fsGroup }}
      csi.cert-manager.io/fs-group: {{ int64 . | quote }}
      {{- end }}
  {{- else }}
  projected:
    sources:
      # Secrets for the most voters possible: a list that changes would restart all voters.
      {{- range until 7 }}
      - secret:
          name: {{ $.Values.tls.peerSecrets }}-{{ . }}
          optional: true
          items:
            {{- $pod := printf "%s-%d" (include "synod.name" $) . }}
            {{- range list "tls.crt" "tls.key" "ca.crt" }}
            - {key: {{ . }}, path: {{ $pod }}/{{ . }}}
            {{- end }}
      {{- end }}
  {{- end }}
{{- end }}
{{- end -}}

{{/* With these, a node reads the keys that sign the tokens of service accounts. Each service account may do that. */}}
{{- define "synod.kubernetesVolume" -}}
projected:
  sources:
    - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
    - serviceAccountToken: {path: token}
{{- end -}}
