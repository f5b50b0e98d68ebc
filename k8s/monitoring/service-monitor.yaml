# Makes the Prometheus Operator scrape every pod, ready or not. The label `instance` is the pod's name.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: grapevine
  endpoints:
    - port: http
      path: /metrics
      relabelings:
        - sourceLabels: ["__meta_kubernetes_pod_name"]
          targetLabel: instance
