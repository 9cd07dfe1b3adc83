{{/*
What a pod gets with a sidecar: an observer that starts before the application and stops after it, its volumes, and
`env` for each of the application's own containers. The webhook reads it from a ConfigMap; a chart of an application may
include it itself, as docs/kubernetes.md shows.
*/}}
{{- define "synod.sidecar" -}}
{{ include "synod.sidecarOf" (list . (include "synod.clusterId" .) (include "synod.members" .)) }}
{{- end -}}

{{/* The same of any cluster: call it with (list $ "its id" "its members"). */}}
{{- define "synod.sidecarOf" -}}
{{- $ := first . -}}
{{- $pod := include "synod.podSecurityContext" $ | fromYaml -}}
initContainers:
  - name: synod
    restartPolicy: Always
    image: {{ include "synod.image" $ }}
    imagePullPolicy: {{ $.Values.image.pullPolicy }}
    args: [server]
    env:
      - {name: SYNOD_NODE_ROLE, value: observer}
      - {name: SYNOD_CLUSTER_ID, value: {{ index . 1 | quote }}}
      - {name: SYNOD_CLUSTER_MEMBERS, value: {{ index . 2 | quote }}}
      - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=50"}
      # Only this pod can use the API. Kubelets and scrapers read health and metrics.
      - {name: SERVER_ADDRESS, value: "127.0.0.1"}
      - {name: SERVER_PORT, value: "7171"}
      - {name: MANAGEMENT_SERVER_ADDRESS, value: "0.0.0.0"}
      - {name: MANAGEMENT_SERVER_PORT, value: "7173"}
      {{- $ofTokens := list }}
      {{- range $name, $value := $.Values.settings }}
      {{- if or (hasPrefix "spring.security.oauth2." $name) (hasPrefix "synod.security.issuer." $name) }}
      {{- $ofTokens = concat $ofTokens (include "synod.setting" (list $name $value) | fromYamlArray) }}
      {{- end }}
      {{- end }}
      {{- with include "synod.environment" (list (include "synod.callerSettings" $) $ofTokens) }}
      {{- . | nindent 6 }}
      {{- end }}
      {{- if ne $.Values.tls.source "none" }}
      - {name: SYNOD_PEER_SSLBUNDLE, value: peer}
      {{- include "synod.bundle" (list "PEER" "/etc/synod/peer") | nindent 6 }}
      {{- end }}
      {{- range $name, $value := $.Values.settings }}
      {{- if hasPrefix "synod.consensus." $name }}
      {{ include "synod.setting" (list $name $value) }}
      {{- end }}
      {{- end }}
    ports:
      - {name: synod-health, containerPort: 7173}
    # Whether the cluster has a majority does not count here, and there is no readiness probe, which would count for
    # the whole pod: an application that cannot coordinate may start all the same, and stays in service.
    startupProbe:
      httpGet: {port: synod-health, path: /actuator/health/liveness}
      periodSeconds: 1
      failureThreshold: 300
    livenessProbe:
      httpGet: {port: synod-health, path: /actuator/health/liveness}
      periodSeconds: 10
      timeoutSeconds: 5
      failureThreshold: 6
    # The pod is the application's, so all of this is said here, as the strictest pod security standard asks.
    {{- $identity := pick $pod "runAsNonRoot" "runAsUser" "runAsGroup" "seccompProfile" }}
    securityContext: {{- merge (deepCopy $.Values.containerSecurityContext) $identity | toYaml | nindent 6 }}
    resources: {{- toYaml $.Values.sidecars.resources | nindent 6 }}
    volumeMounts:
      - {name: synod-tmp, mountPath: /tmp}
      {{- if $.Values.security.callersSecret }}
      - {name: synod-callers, mountPath: /etc/synod/callers, readOnly: true}
      {{- end }}
      {{- if $.Values.security.serviceAccounts.enabled }}
      - {name: synod-kubernetes, mountPath: /etc/synod/kubernetes, readOnly: true}
      {{- end }}
      {{- if ne $.Values.tls.source "none" }}
      - {name: synod-peer, mountPath: /etc/synod/peer, readOnly: true}
      {{- end }}
volumes:
  - name: synod-tmp
    emptyDir: {medium: Memory, sizeLimit: 32Mi}
  {{- with $.Values.security.callersSecret }}
  # A pod can mount only the secrets of its own namespace. Without this one, it does not start.
  - name: synod-callers
    secret: {secretName: {{ . }}}
  {{- end }}
  {{- if $.Values.security.serviceAccounts.enabled }}
  - name: synod-kubernetes
    {{- include "synod.kubernetesVolume" $ | nindent 4 }}
  {{- end }}
  {{- if eq $.Values.tls.source "cert-manager" }}
  # This certificate only lets the pod observe: voters refuse it for a member.
  - name: synod-peer
    csi:
      driver: csi.cert-manager.io
      readOnly: true
      volumeAttributes:
        csi.cert-manager.io/issuer-name: {{ $.Values.tls.issuer.name }}
        csi.cert-manager.io/issuer-kind: {{ $.Values.tls.issuer.kind }}
        csi.cert-manager.io/dns-names: synod-observer
        csi.cert-manager.io/key-usages: digital signature,key encipherment,server auth,client auth
        {{- with $pod.runAsGroup }}
        csi.cert-manager.io/fs-group: {{ int64 . | quote }}
        {{- end }}
  {{- else if eq $.Values.tls.source "secrets" }}
  - name: synod-peer
    secret: {secretName: {{ $.Values.sidecars.peerSecret }}}
  {{- end }}
env:
  - {name: SYNOD_CLIENT_ENDPOINTS, value: "http://localhost:7171"}
  - name: SYNOD_CLIENT_PROCESS
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
{{- end -}}

{{/* Selects the namespaces whose pods may have a sidecar. If none is listed, it is the release's own. */}}
{{- define "synod.sidecarNamespaces" -}}
matchExpressions:
  - key: kubernetes.io/metadata.name
    operator: In
    values: {{ .Values.sidecars.namespaces | default (list .Release.Namespace) | toJson }}
{{- end -}}
