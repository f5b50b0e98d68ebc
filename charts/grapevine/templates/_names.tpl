{{/* The name of the objects. It is also the label that selects the pods, so several releases can share a namespace. */}}
{{- define "grapevine.name" -}}
{{- $chart := .Values.nameOverride | default "grapevine" -}}
{{- .Values.fullnameOverride | default (contains $chart .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $chart)) -}}
{{- end }}

{{- define "grapevine.selector" -}}
app.kubernetes.io/name: {{ include "grapevine.name" . }}
{{- end }}

{{- define "grapevine.labels" -}}
{{- merge (include "grapevine.selector" . | fromYaml) .Values.commonLabels (dict "app.kubernetes.io/version" .Chart.AppVersion) | toYaml -}}
{{- end }}

{{- define "grapevine.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (.Values.serviceAccount.create | ternary (include "grapevine.name" .) "default") | quote -}}
{{- end }}

{{/* The first token that has the admin permission for all keys, or nothing. */}}
{{- define "grapevine.adminToken" -}}
{{- $found := "" }}
{{- range $token, $rights := .Values.tokens.rights }}
  {{- if has "admin" ($rights | default list) }}
    {{- $found = $found | default $token }}
  {{- end }}
{{- end }}
{{- $found }}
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
