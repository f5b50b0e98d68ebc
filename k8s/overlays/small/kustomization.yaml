# kubectl apply -k k8s/overlays/small
# Three pods of 256 MiB each.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
components:
  - ../../components/small
