{{- include "grapevine.prepare" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grapevine.configName" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
data:
  node.json: |
    {{- include "grapevine.config" . | nindent 4 }}
{{- /* Helm deletes what a release no longer contains. An earlier config stays in the release while a pod may need it to restart. */}}
{{- range $name := without (include "grapevine.mountedConfigs" . | fromJsonArray) (include "grapevine.configName" .) }}
{{- with lookup "v1" "ConfigMap" $.Release.Namespace $name }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "grapevine.labels" $ | nindent 4 }}
data:
  {{- toYaml .data | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
