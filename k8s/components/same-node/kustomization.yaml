# Clients reach the pod on their own machine while there is a ready one, and any other pod otherwise. Needs Kubernetes 1.35.
# The cost: retries also go to that pod, so they fail for as long as it has failed and still counts as ready.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: Service
      name: grapevine
    patch: |-
      - op: add
        path: /spec/trafficDistribution
        value: PreferSameNode
