# helm install grapevine charts/grapevine -f charts/grapevine/presets/small.yaml
# Pods of 256 MiB, which hold 40 MiB of entries.
memory: 256Mi
cpu:
  request: 50m
