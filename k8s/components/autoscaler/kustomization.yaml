# Lets an autoscaler set the number of pods. For a running cluster, run this command before the first apply, or the
# cluster briefly shrinks to one pod:
#   KUBE_EDITOR="sed -i /replicas:/d" kubectl apply edit-last-applied statefulset/grapevine
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - autoscaler.yaml
patches:
  - target:
      kind: StatefulSet
      name: grapevine
    patch: |-
      - op: remove
        path: /spec/replicas
