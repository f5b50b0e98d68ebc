# Anyone can reach the HTTP port, and only Grapevine pods can reach the gossip port. The pods can connect only to each
# other and to DNS, so add an egress rule for each upstream server or token issuer in your config.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: grapevine
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: grapevine
      ports:
        - protocol: UDP
          port: 7946
        - protocol: TCP
          port: 7946
    # HTTP from anywhere, because proxies and ingress controllers may use the host network, which no label selects.
    - ports:
        - protocol: TCP
          port: 8080
    # Prometheus in any namespace, so that it can still scrape the pods if you restrict the rule above.
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - protocol: TCP
          port: 8080
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: grapevine
      ports:
        - protocol: UDP
          port: 7946
        - protocol: TCP
          port: 7946
    # DNS at any address, because the resolver may be a cache on the host network.
    - ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
