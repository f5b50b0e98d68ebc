# Clients reach a ready pod in their own zone, or any other pod if there is none. Needs Kubernetes 1.34.
# The cost: if a zone has one pod and its machine is lost, all requests of that zone fail, retries included, until
# Kubernetes notices the loss after about 50 s.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: Service
      name: grapevine
    patch: |-
      - op: add
        path: /spec/trafficDistribution
        value: PreferSameZone
