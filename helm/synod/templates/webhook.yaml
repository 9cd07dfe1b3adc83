{{- if .Values.sidecars.enabled }}
{{- $name := printf "%s-webhook" (include "synod.name" .) }}
# Adds sidecars to labelled pods. Two replicas: a pod created while none answers gets no sidecar.
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "synod.metadata" (list $ "webhook" "-webhook") | nindent 2 }}
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  selector:
    matchLabels: {{- include "synod.selector" (list . "webhook") | nindent 6 }}
  template:
    metadata: {{- include "synod.podMetadata" (list . "webhook" dict) | nindent 6 }}
    spec:
      {{- include "synod.pod" (list . .Values.sidecars.webhook) | nindent 6 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "synod.selector" (list . "webhook") | nindent 14 }}
      containers:
        - name: webhook
          {{- include "synod.container" . | nindent 10 }}
          args: [webhook, "--cluster={{ include "synod.clusterId" . }}"]
          ports:
            - {name: webhook, containerPort: 10250}
          startupProbe: # on a busy machine, the start takes longer than the liveness probe would wait
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          readinessProbe:
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # The API server still sends requests for a moment after the pod begins to end.
            preStop: {sleep: {seconds: 5}}
          resources: {{- toYaml .Values.sidecars.webhook.resources | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: sidecars, mountPath: /etc/synod/sidecars, readOnly: true}
            - {name: tls, mountPath: /etc/synod/tls, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 32Mi}
        - name: sidecars
          configMap: {name: {{ include "synod.name" . }}-sidecars}
        - name: tls
          secret: {secretName: {{ .Values.sidecars.webhook.secret | default (printf "%s-tls" $name) }}}
---
apiVersion: v1
kind: Service
metadata: {{- include "synod.metadata" (list $ "webhook" "-webhook") | nindent 2 }}
spec:
  selector: {{- include "synod.selector" (list . "webhook") | nindent 4 }}
  ports:
    - {name: webhook, port: 443, targetPort: webhook}
{{- with .Values.sidecars.webhook.callers }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "synod.metadata" (list $ "webhook" "-webhook") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "synod.selector" (list $ "webhook") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: webhook}]
      from: {{- toYaml . | nindent 8 }}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "synod.metadata" (list $ "webhook" "-webhook") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "synod.selector" (list . "webhook") | nindent 6 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
{{- $injection := dict "cert-manager.io/inject-ca-from" (printf "%s/%s-authority" .Release.Namespace $name) }}
{{- $metadata := include "synod.metadata" (list . "webhook" "" (ternary $injection dict (empty .Values.sidecars.webhook.secret))) | fromYaml }}
metadata:
  name: {{ .Release.Namespace }}-{{ $name }}
  {{- omit $metadata "name" "namespace" | toYaml | nindent 2 }}
webhooks:
  - name: sidecars.synod.dev
    admissionReviewVersions: [v1]
    clientConfig:
      service: {name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}, path: /inject}
      {{- with .Values.sidecars.webhook.authority }}
      caBundle: {{ b64enc . }}
      {{- end }}
    rules:
      - {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: Namespaced}
    # The API server calls the webhook for these pods only.
    objectSelector:
      matchLabels: {synod.dev/inject: "true"}
    namespaceSelector: {{- include "synod.sidecarNamespaces" . | nindent 6 }}
    failurePolicy: {{ .Values.sidecars.webhook.failurePolicy }}
    # Once more where another webhook adds containers after this one: they get their environment, and no second sidecar.
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 5
{{- end }}
