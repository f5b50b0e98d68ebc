{{- include "grapevine.check" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grapevine.name" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
data:
  node.json: |
    {{- include "grapevine.config" . | nindent 4 }}
