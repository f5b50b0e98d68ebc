# Used by components/disk and components/log: creates the list to which they add their volume claims. The base has no
# empty list, because each `kubectl apply` would report it as a change.
# This and other components set a label and skip objects that have it, so including one twice is harmless.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      name: grapevine
      labelSelector: "!grapevine/volumes"
    patch: |-
      - op: add
        path: /metadata/labels/grapevine~1volumes
        value: "true"
      - op: add
        path: /spec/volumeClaimTemplates
        value: []
