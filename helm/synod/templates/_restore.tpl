{{/* The init container that fills the empty volume of a founder from a backup, or repeats that if it was interrupted. */}}
{{- define "synod.restore" -}}
- name: restore
  {{- include "synod.container" . | nindent 2 }}
  command:
    - sh
    - -ec
    - |
      node=$$((${POD_NAME##*-} + 1))
      if [ "$node" -gt {{ include "synod.founders" . }} ]; then exit; fi
      if ls -A /var/lib/synod | grep -qvxF -e lost+found -e in-use -e identity.new; then
        grep -qsx stage=restoring /var/lib/synod/identity || exit 0
      fi
      {{- if not .Values.restore.claim }}
      echo "waiting for $BACKUP"
      until [ -f "$BACKUP" ]; do sleep 1; done
      {{- end }}
      exec synod restore "$BACKUP" --data-dir=/var/lib/synod --node-id="$node" "$@"
    - restore
  args:
    - {{ print "--cluster-id=" (include "synod.clusterId" .) | quote }}
    - {{ print "--members=" (include "synod.members" .) | quote }}
    {{- with .Values.restore.above }}
    - {{ print "--above=" . | quote }}
    {{- end }}
  env:
    - name: POD_NAME
      valueFrom: {fieldRef: {fieldPath: metadata.name}}
    - {name: BACKUP, value: {{ print "/backups/" .Values.restore.file | quote }}}
    - {name: JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
  resources: {{- toYaml .Values.backup.resources | nindent 4 }}
  terminationMessagePolicy: FallbackToLogsOnError
  volumeMounts:
    - {name: tmp, mountPath: /tmp}
    - {name: data, mountPath: /var/lib/synod}
    - {name: backups, mountPath: /backups}
{{- end -}}
