# Changes nothing, because the base works on Kubernetes 1.30 and newer. It exists for the overlays that name it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches: []
