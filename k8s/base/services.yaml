# The headless Service through which the pods discover each other. It also lists unready pods, because a pod has to
# reach its peers before it can become ready.
apiVersion: v1
kind: Service
metadata:
  name: grapevine-gossip
  labels:
    app.kubernetes.io/name: grapevine
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: grapevine
  ports:
    - name: gossip-udp
      protocol: UDP
      port: 7946
      targetPort: gossip-udp
    - name: gossip-tcp
      protocol: TCP
      port: 7946
      targetPort: gossip-tcp
---
# The Service for clients: http://grapevine:8080.
apiVersion: v1
kind: Service
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
spec:
  type: ClusterIP
  # There is no trafficDistribution: each new connection goes to a random pod, so a retry gets past one that has failed.
  selector:
    app.kubernetes.io/name: grapevine
  ports:
    - name: http
      protocol: TCP
      appProtocol: http
      port: 8080
      targetPort: http
