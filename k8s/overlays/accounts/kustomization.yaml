# kubectl apply -k k8s/overlays/accounts
# As overlays/secured, for pods that show the token of their service account. The rules are an example: change them to your accounts.
# It needs the Secrets of overlays/secured, and the name under which the API server signs the tokens:
#   kubectl create configmap grapevine-accounts --from-literal=issuer="$(kubectl get --raw /.well-known/openid-configuration | jq -r .issuer)"
# The token `clients` is no longer accepted then. To move clients one by one, keep its line for a while, in an overlay of your own.
# A client's pod has `serviceAccountName: shop` and gets its token as a file, which it reads again for new connections:
#   volumes:
#     - name: grapevine
#       projected:
#         sources:
#           - serviceAccountToken: { audience: grapevine, expirationSeconds: 600, path: token }
#           - secret: { name: grapevine-tls, items: [{ key: ca.crt, path: ca.crt }] }
# Pods of another cluster need an entry of their own under `issuers`, with that cluster's issuer and the URL of its keys. On Amazon EKS that is the issuer
# followed by /keys, and needs neither keysCa nor keysTokenFile. Do not copy keys into a file: EKS replaces them every week.
# The nodes fetch the keys of these tokens from the API server, which changes them now and then.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../secured
patches:
  - target:
      kind: ConfigMap
      name: grapevine
    patch: |-
      - op: replace
        path: /data/node.json
        value: |
          {
            "name": "${POD_NAME}",
            "cluster": "grapevine/${POD_NAMESPACE}",
            "http":   { "host": "0.0.0.0", "port": 8080,
                        "tls": { "certificate": "${TLS_DIRECTORY}/tls.crt", "key": "${TLS_DIRECTORY}/tls.key",
                                 "optional": "${TLS_OPTIONAL:-false}" } },
            "redis":  { "host": "0.0.0.0", "port": "${REDIS_PORT:-}", "sentinelPort": "${SENTINEL_PORT:-}", "rolePort": "${ROLE_PORT:-}",
                        "notifyKeyspaceEvents": "Egx", "strong": "${REDIS_STRONG:-}", "oneWriter": "${REDIS_ONE_WRITER:-}", "atomic": "${REDIS_ATOMIC:-}" },
            "access": { "anonymous": "${ACCESS_ANONYMOUS:-}",
                        "tokens": [
                        { "name": "metrics", "secretFile": "${ACCESS_DIRECTORY}/metrics", "may": ["metrics"] },
                        { "name": "admin",   "secretFile": "${ACCESS_DIRECTORY}/admin",   "may": ["admin"] } ],
                        "issuers": [
                        { "issuer": "${ACCOUNTS_ISSUER}", "audience": "grapevine", "keys": "https://kubernetes.default.svc/openid/v1/jwks",
                          "keysCa": "${ACCOUNTS_DIRECTORY}/ca.crt", "keysTokenFile": "${ACCOUNTS_DIRECTORY}/token",
                          "rules": [
                          { "subject": "system:serviceaccount:${POD_NAMESPACE}:shop", "may": ["read:shop/", "write:shop/", "list:shop/"] },
                          { "claim": "/kubernetes.io/namespace", "value": "${POD_NAMESPACE}", "may": ["read:public/"] } ] } ] },
            "gossip": { "host": "${POD_IP}", "port": 7946, "region": "${POD_REGION:-}", "zone": "${POD_ZONE:-}", "org": "${POD_ORG:-}",
                        "seeds": ["grapevine-gossip.${POD_NAMESPACE}.svc:7946"], "joinTimeout": "30s",
                        "secrets": ["${GOSSIP_SECRET}", "${GOSSIP_OTHER_SECRET:-}"], "salt": "${GOSSIP_SALT}" },
            "cache":  { "evictionPolicy": "${EVICTION_POLICY:-allkeys-lru}" },
            "disk":   { "directory": "${DISK_DIRECTORY:-}" },
            "blobs":  { "directory": "${BLOBS_DIRECTORY:-}", "evictionPolicy": "${BLOBS_EVICTION_POLICY:-none}",
                        "allowance": "${BLOBS_ALLOWANCE:-}" },
            "log":    { "directory": "${LOG_DIRECTORY:-}", "keep": "${LOG_KEEP:-30d}", "onFull": "${LOG_ON_FULL:-continue}" },
            "strong": { "keys": "${STRONG_KEYS:-}", "except": "${STRONG_EXCEPT:-}", "evictionPolicy": "${STRONG_EVICTION_POLICY:-}", "neverEvict": "${STRONG_NEVER_EVICT:-}",
                        "voters": "${STRONG_VOTERS:-}", "initialNodes": "${INITIAL_NODES:-3}", "withoutQuorum": "${STRONG_WITHOUT_QUORUM:-}" },
            "atomic": { "voters": "${ATOMIC_VOTERS:-}", "previousVoters": "grapevine-0,grapevine-1,grapevine-2" }
          }
  - target:
      kind: StatefulSet
      name: grapevine
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: ACCOUNTS_ISSUER
          valueFrom:
            configMapKeyRef:
              name: grapevine-accounts
              key: issuer
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: ACCOUNTS_DIRECTORY
          value: /etc/grapevine-accounts
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value:
          name: accounts
          mountPath: /etc/grapevine-accounts
          readOnly: true
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: accounts
          projected:
            sources:
              # For the API server alone. Kubernetes replaces it before it expires.
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 3600
              # In every namespace, by Kubernetes itself.
              - configMap:
                  name: kube-root-ca.crt
                  items:
                    - key: ca.crt
                      path: ca.crt
  - target:
      kind: NetworkPolicy
      name: grapevine
    patch: |-
      # To the API server. No label selects it, and its port is 443 or 6443 where policies see it.
      - op: add
        path: /spec/egress/-
        value:
          ports:
            - protocol: TCP
              port: 443
            - protocol: TCP
              port: 6443
