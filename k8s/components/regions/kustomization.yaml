# Puts each pod in the region of its machine, with Kubernetes 1.35 or newer. Use it only if the machines are far apart,
# and run three pods in each region. Writes then do not wait for the other regions, so a pod there can give an old answer
# without the stale mark: see "Regions" in docs/CONCEPTS.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: grapevine
      spec:
        template:
          spec:
            containers:
              - name: grapevine
                env:
                  - name: POD_REGION
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['topology.kubernetes.io/region']
