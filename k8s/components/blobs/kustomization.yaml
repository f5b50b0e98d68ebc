# Adds volumes for snapshots and blobs (docs/BLOBS.md), and includes components/disk. Full pods refuse new blobs, unless
# you set the variable BLOBS_EVICTION_POLICY to lru.
# If the pods already have volumes, enlarge them first, which needs allowVolumeExpansion in their storage class:
#   for pod in grapevine-0 grapevine-1 grapevine-2; do
#       kubectl patch pvc disk-$pod -p '{"spec": {"resources": {"requests": {"storage": "12Gi"}}}}'
#   done
#   kubectl delete statefulset grapevine --cascade=orphan
#   kubectl apply -k k8s/overlays/blobs
# POD_ORG and BLOBS_ALLOWANCE set gossip.org and blobs.allowance, if several organisations have pods in one cluster.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../disk
patches:
  - target:
      kind: StatefulSet
      name: grapevine
      labelSelector: "!grapevine/blobs"
    patch: |-
      - op: add
        path: /metadata/labels/grapevine~1blobs
        value: "true"
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        # 1 GiB for snapshots, and 10 GiB for blobs (blobs.maxBytes) that may fill 95 % of the rest.
        value: 12Gi
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: BLOBS_DIRECTORY
          value: /var/lib/grapevine/blobs
