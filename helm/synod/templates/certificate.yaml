{{- if eq .Values.tls.source "cert-manager" }}
# The certificate of the API, for the service's name and the names of single nodes. Peer certificates: _volumes.tpl.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "synod.metadata" (list . "voter" "-api") | nindent 2 }}
spec:
  secretName: {{ include "synod.apiSecret" . }}
  issuerRef: {name: {{ .Values.tls.issuer.name }}, kind: {{ .Values.tls.issuer.kind }}}
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [digital signature, server auth]
  dnsNames:
    - {{ include "synod.name" . }}
    - {{ include "synod.name" . }}.{{ .Release.Namespace }}
    - {{ include "synod.name" . }}.{{ .Release.Namespace }}.svc
    - {{ include "synod.name" . }}.{{ .Release.Namespace }}.svc.cluster.local
    - "*.{{ include "synod.peersDomain" . }}"
{{- end }}
