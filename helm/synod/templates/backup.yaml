{{- if .Values.backup.schedule }}
# Saves the state to a dated file, and deletes this cluster's oldest ones.
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "synod.metadata" (list . "backup" "-backup") | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  timeZone: Etc/UTC
  suspend: {{ .Values.voters.stopped }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 1800
      template:
        metadata: {{- include "synod.podMetadata" (list . "backup" .Values.jobs.podAnnotations) | nindent 10 }}
        spec:
          {{- $volume := printf "- {name: backups, persistentVolumeClaim: {claimName: %s}}" .Values.backup.claim }}
          {{- include "synod.jobPod" (list . $volume) | nindent 10 }}
          restartPolicy: Never
          containers:
            {{- $options := dict
                "resources" .Values.backup.resources
                "mount" "{name: backups, mountPath: /backups}"
                "variable" "{name: JAVA_OPTS, value: \"-XX:MaxRAMPercentage=60\"}" }}
            {{- $keep := printf "--keep=%d" (int .Values.backup.keep) }}
            - name: snapshot
              {{- include "synod.verb" (list . $options "snapshot" "--dated" $keep (include "synod.trust" .) "/backups") | nindent 14 }}
{{- end }}
