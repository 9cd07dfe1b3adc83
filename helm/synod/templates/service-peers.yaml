# For the nodes: a name for each pod, also before it is ready, because nodes need each other to become ready.
apiVersion: v1
kind: Service
metadata: {{- include "synod.metadata" (list . "peers" "-peers") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "synod.selector" (list . "voter") | nindent 4 }}
  ports:
    - {name: peers, port: 7172, targetPort: peers}
    - {name: health, port: 7173, targetPort: health}
