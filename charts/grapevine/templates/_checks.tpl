{{/* Converts a size that the schema allows to MiB. */}}
{{- define "grapevine.mebibytes" -}}
{{- mulf (regexFind "^[0-9.]+" . | float64) (get (dict "Mi" 1 "Gi" 1024 "Ti" 1048576) (trunc -2 .)) | int64 -}}
{{- end }}

{{/* Refuses values that the schema cannot check, or cannot explain. */}}
{{- define "grapevine.check" -}}
{{- $name := include "grapevine.name" . }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,51}$" $name) }}
  {{- fail (printf "name of the release: found %s; allowed: up to 42 lower-case letters, digits and hyphens, with a letter first" .Release.Name) }}
{{- end }}
{{- $memory := include "grapevine.mebibytes" .Values.memory | int64 }}
{{- if lt $memory 450 }}
  {{- fail (printf "memory: found %s; allowed: at least 450Mi, or Kubernetes may kill all pods when their caches are full" .Values.memory) }}
{{- end }}
{{- if and .Values.disk.enabled (lt (include "grapevine.mebibytes" .Values.disk.size | int64) $memory) }}
  {{- fail (printf "disk.size: found %s; allowed: at least the memory, which is %s, so that the snapshots fit" .Values.disk.size .Values.memory) }}
{{- end }}
{{- if and .Values.redis.strong (not .Values.redis.enabled) }}
  {{- fail "redis.enabled: found false; allowed: true, because redis.strong is set" }}
{{- end }}
{{- if and .Values.tokens.enabled .Values.monitoring.serviceMonitor (not .Values.tokens.rights.metrics) }}
  {{- fail "tokens.rights.metrics: found none; allowed: [metrics], because the ServiceMonitor uses this token" }}
{{- end }}
{{- range $field := list "http.port" "redis.port" "redis.sentinelPort" "gossip.port" }}
  {{- $path := splitList "." $field }}
  {{- with dig (first $path) (last $path) "" $.Values.config }}
    {{- fail (printf "config.%s: found %v; allowed: none, because the chart sets the ports" $field .) }}
  {{- end }}
{{- end }}
{{- end }}
