# kubectl apply -k k8s/monitoring-secured
# Like k8s/monitoring, for overlays/secured: Prometheus scrapes over HTTPS, with the token "metrics".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../monitoring
patches:
  - target:
      kind: ServiceMonitor
      name: grapevine
    patch: |-
      - op: add
        path: /spec/endpoints/0/scheme
        value: https
      - op: add
        path: /spec/endpoints/0/tlsConfig
        value:
          serverName: grapevine
          ca:
            secret:
              name: grapevine-tls
              key: ca.crt
      - op: add
        path: /spec/endpoints/0/authorization
        value:
          credentials:
            name: grapevine-access
            key: metrics
