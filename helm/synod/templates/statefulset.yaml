# The voters. A pod's name gives its node's id, address and volume, and these never change.
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "synod.metadata" (list . "voter" "" (dict "synod.dev/size" .Values.storage.size)) | nindent 2 }}
spec:
  replicas: {{ ternary 0 (int .Values.voters.count) .Values.voters.stopped }}
  serviceName: {{ include "synod.name" . }}-peers
  # All pods start at once: a voter needs the votes of others to become ready.
  podManagementPolicy: Parallel
  {{- if .Values.voters.repair }}
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else }}
  # Kubernetes restarts the pods from the last to the first. It does not wait for a lower one that is away: refusals.yaml.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: {{ .Values.voters.partition }}}}
  {{- end }}
  # Volumes hold promises and votes. Kubernetes keeps them at zero pods, and without the StatefulSet.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {{- include "synod.selector" (list . "voter") | nindent 6 }}
  template:
    # No labels that change with the chart's version or the number of voters: they would restart every node.
    metadata: {{- include "synod.podMetadata" (list . "voter" dict) | nindent 6 }}
    spec:
      {{- include "synod.pod" (list . .Values.voters) | nindent 6 }}
      # preStop takes 3 s. The server takes at most 20 s to hand over, answer and close.
      terminationGracePeriodSeconds: 30
      {{- $affinity := deepCopy .Values.voters.affinity }}
      {{- if .Values.voters.apart }}
      {{- /* A spread constraint would put two of three voters on one machine if there are only two. */}}
      {{- $key := "requiredDuringSchedulingIgnoredDuringExecution" }}
      {{- $voters := dict "matchLabels" (include "synod.selector" (list . "voter") | fromYaml) }}
      {{- $terms := append (dig "podAntiAffinity" $key list $affinity) (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $voters) }}
      {{- $affinity = mergeOverwrite $affinity (dict "podAntiAffinity" (dict $key $terms)) }}
      {{- end }}
      {{- with $affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "synod.selector" (list . "voter") | nindent 14 }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "synod.selector" (list . "voter") | nindent 14 }}
      {{- if .Values.restore.file }}
      initContainers: {{- include "synod.restore" . | nindent 8 }}
      {{- end }}
      containers:
        - name: synod
          {{- include "synod.container" . | nindent 10 }}
          args: [server]
          env: {{- include "synod.environment" (list (include "synod.settings" .) .Values.voters.extraEnv) | nindent 12 }}
          {{- with .Values.voters.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: api, containerPort: 7171}
            - {name: peers, containerPort: 7172}
            - {name: health, containerPort: 7173}
          # Health and metrics have their own port, read-only, without TLS or a token.
          startupProbe: # a long journal is read before the doors open
            httpGet: {port: health, path: /actuator/health/liveness}
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe: # checks that the loop runs; a slow disk must not restart the pod, so it has a minute
            httpGet: {port: health, path: /actuator/health/liveness}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe: # hears a president, has caught up, and votes
            httpGet: {port: health, path: /actuator/health/voting}
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 4
          lifecycle:
            # Only for the endpoints: on SIGTERM the server refuses new connections, while others still send them here
            # for a moment. It hands its presidency over by itself. It stays a member: this pod comes back.
            preStop: {sleep: {seconds: 3}}
          resources: {{- toYaml .Values.voters.resources | nindent 12 }}
          volumeMounts: {{- include "synod.mounts" . | nindent 12 }}
      volumes: {{- include "synod.volumes" . | nindent 8 }}
  {{- if eq .Values.storage.journal "disk" }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.storage.size }}}}
  {{- end }}
