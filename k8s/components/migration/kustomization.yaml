# Lets overlays/secured and overlays/accounts also accept plain HTTP, and gives callers without a token all permissions.
# Remove it once all clients use TLS and tokens.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      name: grapevine
      labelSelector: "!grapevine/migration"
    patch: |-
      - op: add
        path: /metadata/labels/grapevine~1migration
        value: "true"
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: TLS_OPTIONAL
          value: "true"
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: ACCESS_ANONYMOUS
          value: admin
