# A name for use in policies. It has no rights. Its token is only for reading the keys of service accounts.
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "synod.metadata" (list . "voter" "" .Values.serviceAccount.annotations) | nindent 2 }}
automountServiceAccountToken: false
