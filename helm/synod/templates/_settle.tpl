{{/*
A hook about the members: call it with (list $ "its name" "its hooks" "its containers, as YAML").
A job cannot be changed, and `helm template` prints hooks too. So its name depends on all that it does.
*/}}
{{- define "synod.job" -}}
{{- $ := first . -}}
{{- $hooks := index . 2 -}}
{{- $spec := printf "restartPolicy: Never\n%s\n%s" (include "synod.jobPod" (list $)) (last .) -}}
{{- $metadata := include "synod.podMetadata" (list $ "job" $.Values.jobs.podAnnotations) -}}
{{- $mark := cat $metadata $spec | sha256sum | trunc 6 -}}
{{- $annotations := dict
    "helm.sh/hook" $hooks
    "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded"
    "helm.sh/hook-output-log-policy" "hook-failed" -}}
apiVersion: batch/v1
kind: Job
metadata: {{- include "synod.metadata" (list $ "job" (printf "-%s-%s" (index . 1) $mark) $annotations) | nindent 2 }}
spec:
  backoffLimit: {{ ternary 0 3 (hasPrefix "pre-" $hooks) }}
  # Helm leaves a hook that has failed. One that it has given up on must not change the members much later.
  activeDeadlineSeconds: {{ ternary 300 900 (hasPrefix "pre-" $hooks) }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata: {{- $metadata | nindent 6 }}
    spec: {{- $spec | nindent 6 }}
{{- end -}}

{{/* A container that runs `synod members`: call it with (list $ "settle" "its options" "addresses"). */}}
{{- define "synod.membersContainer" -}}
{{- $ := first . -}}
{{- $words := cat "members" (index . 1) (index . 2) (include "synod.trust" $) (last .) | splitList " " -}}
- name: {{ index . 1 }}
  {{- include "synod.verb" (concat (list $ dict) $words) | nindent 2 }}
{{- end -}}

{{/* Before an upgrade: the voters that Kubernetes takes for ready must vote, and those that leave are removed. */}}
{{- define "synod.beforeUpgrade" -}}
{{- $ := first . -}}
initContainers: {{- include "synod.membersContainer" (list $ "check" "--within=45s" (last .)) | nindent 2 }}
containers:
  {{- $all := include "synod.addresses" (list $ $.Values.voters.count) }}
  {{- include "synod.membersContainer" (list $ "settle" "--if-surplus --within=4m" $all) | nindent 2 }}
{{- end -}}

{{/* Before a rollback: those that leave are removed. If the cluster does not answer, the rollback may be its repair. */}}
{{- define "synod.beforeRollback" -}}
containers:
  {{- $all := include "synod.addresses" (list . .Values.voters.count) }}
  {{- include "synod.membersContainer" (list . "settle" "--if-surplus --within=45s" $all) | nindent 2 }}
    command: [sh, -c, 'synod "$@" || echo "The rollback goes on."', synod]
{{- end -}}
