{{/* The name of the objects. It is also the label that selects the pods, so several releases can share a namespace. */}}
{{- define "grapevine.name" -}}
{{- contains "grapevine" .Release.Name | ternary .Release.Name (printf "%s-grapevine" .Release.Name) -}}
{{- end }}

{{- define "grapevine.selector" -}}
app.kubernetes.io/name: {{ include "grapevine.name" . }}
{{- end }}

{{- define "grapevine.labels" -}}
{{ include "grapevine.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
{{- end }}

{{- define "grapevine.gossipSecret" -}}
{{- .Values.gossip.existingSecret | default (printf "%s-gossip" (include "grapevine.name" .)) | quote -}}
{{- end }}

{{- define "grapevine.accessSecret" -}}
{{- .Values.tokens.existingSecret | default (printf "%s-access" (include "grapevine.name" .)) | quote -}}
{{- end }}

{{- define "grapevine.tlsSecret" -}}
{{- .Values.tls.existingSecret | default (printf "%s-tls" (include "grapevine.name" .)) | quote -}}
{{- end }}
