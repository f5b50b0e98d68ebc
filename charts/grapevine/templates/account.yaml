{{- include "grapevine.prepare" . -}}
{{- if .Values.serviceAccount.create -}}
{{/* k8s/base/account.yaml explains these settings. */ -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "grapevine.serviceAccount" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
