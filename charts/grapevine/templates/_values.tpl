{{/*
Completes and checks the values. Every template calls this first.
A value is absent if the user has left it empty, or if "helm upgrade --reuse-values" has taken the defaults of an earlier chart.
*/}}
{{- define "grapevine.prepare" -}}
{{- $defaults := .Files.Get "files/defaults.yaml" | fromYaml }}
{{- include "grapevine.fillDefaults" (list .Values $defaults) }}
{{- if .Values.auth.password }}
  {{- $_ := set .Values.tokens "enabled" true }}
{{- end }}
{{- include "grapevine.check" . }}
{{- end }}

{{/* Takes a list of values and their defaults. A token or a CPU limit that the user has removed stays removed. */}}
{{- define "grapevine.fillDefaults" -}}
{{- $values := first . }}
{{- range $key, $default := omit (last .) "limit" }}
  {{- if kindIs "invalid" (index $values $key) }}
    {{- $_ := set $values $key $default }}
  {{- else if and (kindIs "map" $default) (ne $key "rights") }}
    {{- include "grapevine.fillDefaults" (list (index $values $key) $default) }}
  {{- end }}
{{- end }}
{{- end }}
