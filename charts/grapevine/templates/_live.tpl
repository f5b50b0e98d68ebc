{{/* What depends on the objects that exist in Kubernetes. "helm template" sees none of them, and gets the result of a first install. */}}

{{- define "grapevine.liveStatefulSet" -}}
{{- lookup "apps/v1" "StatefulSet" .Release.Namespace (include "grapevine.name" .) | toJson }}
{{- end }}

{{/*
The number of pods, or nothing to leave it to the autoscaler. What kubectl or an autoscaler has set stays until the value "replicas" changes.
The current number is repeated rather than left out, because Kubernetes resets a field that its only owner removes to 1.
*/}}
{{- define "grapevine.replicas" -}}
{{- $live := include "grapevine.liveStatefulSet" . | fromJson }}
{{- $isUnchanged := false }}
{{- with dig "metadata" "annotations" "grapevine/replicas" "" $live }}
  {{- $isUnchanged = eq (int .) (int $.Values.replicas) }}
{{- else }}
  {{- /* Earlier charts did not record the value. */}}
  {{- range dig "metadata" "managedFields" list $live }}
    {{- $isUnchanged = or $isUnchanged (eq (get . "subresource") "scale") }}
  {{- end }}
{{- end }}
{{- if and $live (or $isUnchanged .Values.autoscaling.enabled) }}
  {{- $live.spec.replicas }}
{{- else if not .Values.autoscaling.enabled }}
  {{- .Values.replicas }}
{{- end }}
{{- end }}

{{/* The number of pods, without those that an autoscaler may remove again. A release with no pods expects three. */}}
{{- define "grapevine.initialNodes" -}}
{{- if .Values.autoscaling.enabled }}
  {{- .Values.autoscaling.minReplicas }}
{{- else }}
  {{- min (include "grapevine.replicas" .) (max .Values.replicas 3) | default 3 }}
{{- end }}
{{- end }}

{{/* Kubernetes refuses any change of a StatefulSet's claim template. */}}
{{- define "grapevine.claimSize" -}}
{{- with include "grapevine.liveStatefulSet" . | fromJson | dig "spec" "volumeClaimTemplates" list }}
  {{- (first .).spec.resources.requests.storage }}
{{- else }}
  {{- .Values.disk.size }}
{{- end }}
{{- end }}

{{/* The names of the ConfigMaps from which the StatefulSet and its pods have their config, as a JSON array. */}}
{{- define "grapevine.mountedConfigs" -}}
{{- $live := include "grapevine.liveStatefulSet" . | fromJson }}
{{- $pods := list (dig "spec" "template" dict $live) }}
{{- range dig "spec" "replicas" .Values.replicas $live | int | until }}
  {{- $pods = append $pods (lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" (include "grapevine.name" $) .)) }}
{{- end }}
{{- $names := list }}
{{- range $pods }}
  {{- range dig "spec" "volumes" list . }}
    {{- if and (eq .name "config") .configMap }}
      {{- $names = append $names .configMap.name }}
    {{- end }}
  {{- end }}
{{- end }}
{{- uniq $names | toJson }}
{{- end }}
