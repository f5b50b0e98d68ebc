# Gives each pod a volume, so that the data survives a restart of all pods.
# Kubernetes cannot add volumes to an existing StatefulSet. These commands replace it without losing data. Keep their
# order, because Kubernetes creates no pod while one with a lower number lacks its volume:
#   kubectl delete statefulset grapevine --cascade=orphan
#   kubectl apply -k k8s/overlays/disk
#   for pod in grapevine-0 grapevine-1 grapevine-2; do
#       kubectl delete pod $pod
#       until kubectl wait pod $pod --for=condition=Ready --timeout=5m; do sleep 1; done
#   done
# To enlarge existing volumes, which needs allowVolumeExpansion in their storage class, set the size in your overlay
# ("Volumes" in docs/KUBERNETES.md). A pod computes its capacity when it starts:
#   for pod in grapevine-0 grapevine-1 grapevine-2; do
#       kubectl patch pvc disk-$pod -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'
#   done
#   kubectl delete statefulset grapevine --cascade=orphan
#   kubectl apply -k my-cluster
#   kubectl rollout restart statefulset/grapevine
# Volumes outlive their pods. To delete all of them: kubectl delete pvc -l app.kubernetes.io/name=grapevine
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
        # components/blobs patches this claim at index 0.
        path: /spec/volumeClaimTemplates/0
        # Includes the fields that Kubernetes adds, so that a repeated `kubectl apply` sees no change.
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
                # The minimum for a pod of 1 GiB, whose full capacity needs 2Gi ("Disk space" in docs/PERSISTENCE.md).
                # Kubernetes rejects a new size for an existing StatefulSet, so this default has to stay.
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
