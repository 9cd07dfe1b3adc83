# Kubernetes may end one voter at a time, so that a majority stays. Only ready pods count, and only a pod that votes is
# ready. One that does not vote may be evicted while all others do.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "synod.metadata" (list . "voter" "") | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels: {{- include "synod.selector" (list . "voter") | nindent 6 }}
