# For clients: any voter takes any request.
apiVersion: v1
kind: Service
metadata: {{- include "synod.metadata" (list . "voter" "" .Values.service.annotations) | nindent 2 }}
spec:
  selector: {{- include "synod.selector" (list . "voter") | nindent 4 }}
  ports:
    - {name: api, port: 7171, targetPort: api}
