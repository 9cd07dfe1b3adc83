# `helm test`: takes a lock and reads the event of its grant, each from any node. The pod stays, for `--logs`.
apiVersion: v1
kind: Pod
{{- include "synod.refuseOlderValues" . }}
{{- $pod := include "synod.podMetadata" (list . "job" .Values.jobs.podAnnotations) | fromYaml }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation" }}
metadata: {{- include "synod.metadata" (list . "job" "-test" (merge $hook ($pod.annotations | default dict)) $pod.labels) | nindent 2 }}
spec:
  {{- include "synod.jobPod" (list .) | nindent 2 }}
  restartPolicy: Never
  containers:
    {{- $trust := include "synod.trust" . }}
    {{- $read := printf "synod events synod.locks --key=helm-test %s | grep -m 1 \"fencingToken\\\":$SYNOD_FENCING_TOKEN,\"" $trust }}
    - name: test
      {{- include "synod.verb" (list . dict "lock" "helm-test" "--wait=1m" $trust "--" "sh" "-c" $read) | nindent 6 }}
      # On a busy machine, the first handshake of a new JVM may take longer than a command waits.
      command: [sh, -c, 'synod "$@" || synod "$@" || synod "$@"', synod]
