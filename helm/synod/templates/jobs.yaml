{{- if not .Values.voters.stopped }}
{{- $count := int .Values.voters.count }}
{{- $before := include "synod.before" . | int }}
{{- $found := include "synod.found" . | fromJson }}
{{- $all := include "synod.addresses" (list . $count) }}

{{- $staying := "" }}
{{- range until $count }}
{{- if ternary (has (toString .) $found.voting) (and (gt $before $count) (not $found.voters)) $found.runs }}
{{- $staying = cat $staying (include "synod.address" (list $ .)) }}
{{- end }}
{{- end }}
{{- if and $staying (gt $before 1) (not .Values.voters.repair) }}
---
# Asks the cluster itself whether a voter may be restarted, and removes voters before their pods end.
{{ include "synod.job" (list . "before" "pre-upgrade" (include "synod.beforeUpgrade" (list . $staying))) }}
{{- end }}

{{- if ne .Values.storage.journal "none" }}
---
# Removes the voters that a later revision has added, before their pods end.
{{ include "synod.job" (list . "rollback" "pre-rollback" (include "synod.beforeRollback" .)) }}
{{- end }}

{{- if and (gt $count 1) (not .Values.voters.repair) }}
---
# Helm reports success only when exactly these pods are the members, and all of them vote.
{{- $check := include "synod.membersContainer" (list . "check" "--only --within=15m" $all) | nindent 2 }}
{{ include "synod.job" (list . "after" "post-install,post-upgrade,post-rollback" (print "containers:" $check)) }}
{{- end }}
{{- end }}
