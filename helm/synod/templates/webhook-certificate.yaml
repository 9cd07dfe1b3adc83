{{- if and .Values.sidecars.enabled (not .Values.sidecars.webhook.secret) }}
{{- $name := printf "%s-webhook" (include "synod.name" .) }}
# An authority of the webhook's own, for ten years: what the API server trusts stays the same when the webhook's
# certificate is renewed. One that signed itself would be refused until the API server knew the next.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "synod.metadata" (list . "webhook" "-webhook-beginning") | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "synod.metadata" (list . "webhook" "-webhook-authority") | nindent 2 }}
spec:
  isCA: true
  commonName: {{ $name }}-authority
  secretName: {{ $name }}-authority
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: {{ $name }}-beginning, kind: Issuer}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {{- include "synod.metadata" (list . "webhook" "-webhook") | nindent 2 }}
spec:
  ca: {secretName: {{ $name }}-authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "synod.metadata" (list . "webhook" "-webhook") | nindent 2 }}
spec:
  secretName: {{ $name }}-tls
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  usages: [digital signature, server auth]
  issuerRef: {name: {{ $name }}, kind: Issuer}
  dnsNames:
    - {{ $name }}.{{ .Release.Namespace }}.svc
{{- end }}
