{{- include "grapevine.prepare" . -}}
{{/* k8s/base/disruption.yaml and k8s/components/needs-leader explain these settings. */ -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "grapevine.name" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: {{ if include "grapevine.readinessQuery" . }}IfHealthyBudget{{ else }}AlwaysAllow{{ end }}
  selector:
    matchLabels:
      {{ include "grapevine.selector" . }}
