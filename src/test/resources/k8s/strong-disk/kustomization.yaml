# One pod with strong keys and a volume.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../strong
components:
  - ../../../../../k8s/components/disk
patches:
  - target: { kind: StatefulSet, name: grapevine }
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: INITIAL_NODES, value: "1" }
