# More pods answer more reads. Each write goes to all of them, so they do not help where most requests are writes.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
    app.kubernetes.io/version: "0.1.0"
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: grapevine
  # Three pods vote on strong keys. A voter that is scaled away passes its seat to a pod that stays.
  minReplicas: 3
  maxReplicas: 9
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          # Half of a pod's limit.
          type: AverageValue
          averageValue: "1"
  behavior:
    # Scale down slowly and one pod at a time, because each new pod has to fetch all entries.
    scaleDown:
      stabilizationWindowSeconds: 900
      policies:
        - type: Pods
          value: 1
          periodSeconds: 120
