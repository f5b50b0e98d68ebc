# Values for the Helm chart that differ from its defaults. The objects of the Prometheus Operator are left out.
image: { repository: registry.example.com/team/grapevine, tag: "1.0", pullPolicy: Always, pullSecrets: [registry] }
replicas: 5
memory: 1.5Gi
cpu: { request: 1, limit: "" }
strong: { keys: ["bull:", "@1:a,b"], except: ["bull:stats:"], evictionPolicy: volatile-lru, neverEvict: ["bull:*"], withoutQuorum: continue }
redis: { enabled: true, sentinel: { masterName: shop } }
disk: { enabled: true, size: 2Gi, storageClass: fast }
gossip: { existingSecret: our-gossip }
tokens: { enabled: true, existingSecret: our-tokens, rights: { clients: null, shop: ["admin:shop/"] } }
tls: { enabled: true, existingSecret: our-certificate }
monitoring: { dashboard: true, labels: { release: prometheus } }
networkPolicy:
  extraEgress: [{ ports: [{ protocol: TCP, port: 443 }] }]
  extraIngress: [{ ports: [{ protocol: TCP, port: 15008 }] }]
config: { cache: { maxValueBytes: 2000000, syncWrites: false }, http: { idleTimeout: 620s } }
preStopSeconds: 30
terminationGracePeriodSeconds: 70
readinessProbe: { timeoutSeconds: 9 }
livenessProbe: { tcpSocket: { port: http } }
extraEnv: [{ name: GRAPEVINE_LOG_LEVEL, value: WARN }]
podAnnotations: { team: shop }
nodeSelector: { pool: memory }
tolerations: [{ key: pool, operator: Exists }]
affinity:
  nodeAffinity:
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [{ key: fast, operator: Exists }] } }]
commonLabels: { team: shop }
podLabels: { tier: cache }
priorityClassName: important
podSecurityContext: { runAsUser: 1001 }
containerSecurityContext: { readOnlyRootFilesystem: false }
extraVolumes: [{ name: scratch, emptyDir: {} }]
extraVolumeMounts: [{ name: scratch, mountPath: /tmp }]
service: { type: LoadBalancer, annotations: { internal: "true" }, loadBalancerSourceRanges: [10.0.0.0/8] }
serviceAccount: { name: our-account, annotations: { role: cache } }
scaleDownHook: { podAnnotations: { sidecar: "false" } }
