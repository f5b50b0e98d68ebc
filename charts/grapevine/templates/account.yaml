{{/* k8s/base/account.yaml explains these settings. */ -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "grapevine.name" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
automountServiceAccountToken: false
