# Takes a pod out of the Service while it has no leader of the strong keys, or is far behind. Use it if STRONG_KEYS is true.
# With prefixes, such a pod gets no clients for its merged keys either.
# A pod stays ready if the others can form no majority without it, because an update may delete all unready pods at once.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      name: grapevine
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/readinessProbe/httpGet/path
        value: /health/ready?strong=true&unlessNeeded=true
  # Without a quorum no pod may be ready, and AlwaysAllow would let a drain evict the voters that are left.
  - target:
      kind: PodDisruptionBudget
      name: grapevine
    patch: |-
      - op: replace
        path: /spec/unhealthyPodEvictionPolicy
        value: IfHealthyBudget
