# With these defaults, the chart creates the same objects as k8s/base. NAME below is the name of the release if that contains "grapevine",
# and RELEASE-grapevine otherwise.

image:
  repository: grapevine
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets for a private registry.
  pullSecrets: []

# Every pod holds all entries. Strong keys need three pods to survive the loss of one.
replicas: 3

# The memory request and limit of each pod, at least 450Mi. The heap takes 55 % of it, and entries take up to 40 % of the heap.
memory: 1Gi
cpu:
  request: 250m
  # "" for no limit.
  limit: "2"

redis:
  # Opens port 6379 to all pods of the Kubernetes cluster.
  enabled: false
  # Strongly consistent keys, which queues and locks need: true for all keys, or a list of prefixes such as ["bull:"].
  strong: false
  sentinel:
    # Also opens port 26379, where every pod answers as a Redis Sentinel.
    enabled: true
    masterName: mymaster

# A volume for each pod, for snapshots and the log of strong keys. Kubernetes cannot add or resize the volumes of an existing StatefulSet.
disk:
  enabled: false
  # At least as large as the memory.
  size: 1Gi
  # Default: the cluster's default storage class.
  storageClass: ""

gossip:
  # The Secret whose key "secret" authenticates and encrypts the traffic between pods. Create it before the first pod starts.
  # With tokens or TLS it is required, and also needs the key "salt", with the same value. Default: NAME-gossip.
  existingSecret: ""

# Requires a token from HTTP and Redis clients.
tokens:
  enabled: false
  # The Secret with one key for each token. Default: NAME-access.
  existingSecret: ""
  # The rights of each token. Set a token to null to remove it. The command line in the pods uses "admin", and Prometheus uses "metrics".
  rights:
    clients: [read, write, list]
    metrics: [metrics]
    admin: [admin]

# TLS on the HTTP, Redis and Sentinel ports.
tls:
  enabled: false
  # The Secret with tls.crt, tls.key and ca.crt. The certificate has to include NAME. Default: NAME-tls.
  existingSecret: ""

monitoring:
  # A ServiceMonitor and a PrometheusRule with the alerts. Both need the Prometheus Operator.
  serviceMonitor: false
  alerts: false
  # A ConfigMap for the dashboard sidecar of Grafana.
  dashboard: false
  # Labels by which your Prometheus selects these objects, such as {release: kube-prometheus-stack}.
  labels: {}

networkPolicy:
  enabled: true
  # Pods can only reach each other and DNS. Add rules for upstream servers and token issuers here.
  extraEgress: []

# Merged into the config of the nodes, such as {cache: {evictionPolicy: noeviction}}. The values above decide the ports.
config: {}

# These go into the pods as they are.
extraEnv: []
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
