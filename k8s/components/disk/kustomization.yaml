# Each pod keeps snapshots on a volume of its own, so that what the pods hold outlives a restart of all of them.
# Kubernetes cannot add volumes to the StatefulSet of a cluster that runs already. Replace it, and then its pods one after the other, beginning with
# grapevine-0, because no pod is created while one with a lower number lacks its volume. No entry is lost:
#   kubectl delete statefulset grapevine --cascade=orphan
#   kubectl apply -k k8s/overlays/disk
#   for pod in grapevine-0 grapevine-1 grapevine-2; do
#       kubectl delete pod $pod
#       until kubectl wait pod $pod --for=condition=Ready --timeout=5m; do sleep 1; done
#   done
# Volumes stay when pods are scaled away: kubectl delete pvc -l app.kubernetes.io/name=grapevine
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../volumes
patches:
  - target:
      kind: StatefulSet
      name: grapevine
      labelSelector: "!grapevine/disk"
    patch: |-
      - op: add
        path: /metadata/labels/grapevine~1disk
        value: "true"
      - op: add
        # In front, where components/blobs finds it.
        path: /spec/volumeClaimTemplates/0
        # With the fields that Kubernetes adds. Without them it would take the same template for another one each time.
        value:
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata:
            name: disk
            labels:
              app.kubernetes.io/name: grapevine
          spec:
            accessModes: ["ReadWriteOnce"]
            volumeMode: Filesystem
            resources:
              requests:
                # Two snapshots and one that is being written, each of at most 1.25 times cache.maxBytes. The log of strong keys needs 3.5 times their size,
                # and the snapshots give way to it.
                storage: 1Gi
          status:
            phase: Pending
      - op: add
        path: /spec/template/spec/securityContext/fsGroup
        value: 10001
      - op: add
        path: /spec/template/spec/securityContext/fsGroupChangePolicy
        value: OnRootMismatch
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value:
          name: disk
          mountPath: /var/lib/grapevine
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: DISK_DIRECTORY
          value: /var/lib/grapevine
