{{- if .Values.sidecars.enabled }}
{{- $name := printf "%s-webhook" (include "synod.name" .) }}
{{- if and .Values.sidecars.webhook.secret (not .Values.sidecars.webhook.authority) }}
{{- fail "sidecars.webhook.secret is set and sidecars.webhook.authority is not: the API server would trust no webhook. Set it to the certificate of who signed that secret's." }}
{{- end }}
# Adds sidecars to labelled pods. Two replicas: a pod created while none answers gets no sidecar.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "synod.labels" (list . "webhook") | nindent 4 }}
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  selector:
    matchLabels: {{- include "synod.selector" (list . "webhook") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "synod.selector" (list . "webhook") | nindent 8 }}
    spec:
      {{- include "synod.pod" . | nindent 6 }}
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
          readinessProbe:
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            periodSeconds: 2
          livenessProbe:
            httpGet: {port: webhook, path: /health, scheme: HTTPS}
            timeoutSeconds: 5
          lifecycle:
            # The API server still sends requests for a moment after the pod begins to end.
            preStop: {sleep: {seconds: 5}}
          resources:
            requests: {cpu: 20m, memory: 192Mi}
            limits: {memory: 192Mi}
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
metadata:
  name: {{ $name }}
  labels: {{- include "synod.labels" (list . "webhook") | nindent 4 }}
spec:
  selector: {{- include "synod.selector" (list . "webhook") | nindent 4 }}
  ports:
    - {name: webhook, port: 443, targetPort: webhook}
{{- with .Values.sidecars.webhook.callers }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "synod.labels" (list $ "webhook") | nindent 4 }}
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
metadata:
  name: {{ $name }}
  labels: {{- include "synod.labels" (list . "webhook") | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "synod.selector" (list . "webhook") | nindent 6 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ .Release.Namespace }}-{{ $name }}
  labels: {{- include "synod.labels" (list . "webhook") | nindent 4 }}
  {{- if not .Values.sidecars.webhook.secret }}
  annotations:
    cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ $name }}-authority
  {{- end }}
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
    {{- with .Values.sidecars.namespaces }}
    namespaceSelector:
      matchLabels: {{- toYaml . | nindent 8 }}
    {{- end }}
    failurePolicy: {{ .Values.sidecars.webhook.failurePolicy }}
    # Once more where another webhook adds containers after this one: they get their environment, and no second sidecar.
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 5
{{- end }}
