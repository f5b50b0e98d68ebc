# kubectl apply -k k8s/overlays/older-kubernetes
# The same as k8s/. It exists for the scripts that apply it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
components:
  - ../../components/older-kubernetes
