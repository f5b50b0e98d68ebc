# A drain evicts one pod at a time. A pod that is not ready can always be evicted, so it cannot block a drain.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: grapevine
