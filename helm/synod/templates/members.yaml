{{- if ne .Values.storage.journal "none" }}
# Makes the voters' pods the members, and then rests. A hook cannot do that: with --wait, Helm first waits for pods that
# are ready only as members. Nor can a job: it needs a new name each time, and Helm fails to roll back to the old one.
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "synod.metadata" (list . "members" "-members") | nindent 2 }}
spec:
  replicas: {{ ternary 0 1 .Values.voters.stopped }}
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels: {{- include "synod.selector" (list . "members") | nindent 6 }}
  template:
    {{- $annotations := merge (dict "synod.dev/revision" (toString .Release.Revision)) .Values.jobs.podAnnotations }}
    metadata: {{- include "synod.podMetadata" (list . "members" $annotations) | nindent 6 }}
    spec:
      {{- include "synod.jobPod" (list .) | nindent 6 }}
      terminationGracePeriodSeconds: 1
      {{- $all := include "synod.addresses" (list . .Values.voters.count) }}
      initContainers: {{- include "synod.membersContainer" (list . "settle" "--within=15m" $all) | nindent 8 }}
      containers:
        - name: settled
          {{- include "synod.container" . | nindent 10 }}
          command: [sleep, infinity]
          resources: {{- toYaml .Values.jobs.resources | nindent 12 }}
{{- end }}
