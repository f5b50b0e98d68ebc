{{- include "grapevine.prepare" . -}}
{{- $name := include "grapevine.name" . }}
{{- /* Random secrets would differ each time "helm template" runs, so they are derived from the password, with scrypt. */}}
{{- $seed := "" }}
{{- with .Values.auth.password }}
{{- $seed = derivePassword 1 "maximum" . $name $.Release.Namespace }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-access
  labels:
    {{- include "grapevine.labels" $ | nindent 4 }}
data:
  admin: {{ b64enc . | quote }}
  {{- range $token, $_ := omit $.Values.tokens.rights "admin" }}
  {{ quote $token }}: {{ printf "token %s %s" $token $seed | sha256sum | b64enc | quote }}
  {{- end }}
{{- end }}

{{- /* Pods with different gossip secrets cannot talk to each other, so this Secret stays as it is when the password is changed or removed. */}}
{{- $gossipName := printf "%s-gossip" $name }}
{{- $live := lookup "v1" "Secret" .Release.Namespace $gossipName }}
{{- $data := dict }}
{{- if and (dig "metadata" "annotations" "grapevine/generated" "" $live) (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $live) .Release.Name) }}
  {{- $data = $live.data }}
{{- else if and $seed (not .Values.gossip.existingSecret) (not ($live.data).salt) }}
  {{- if or $live (include "grapevine.liveStatefulSet" . | fromJson | dig "spec" "replicas" 0) }}
    {{- fail (printf "auth.password: found no key \"salt\" in the Secret %s; add it first, as in step 2 of \"Secure a running cluster\" in docs/KUBERNETES.md" $gossipName) }}
  {{- end }}
  {{- $secret := printf "gossip %s" $seed | sha256sum | b64enc }}
  {{- $data = dict "secret" $secret "salt" $secret }}
{{- end }}
{{- with $data }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $gossipName }}
  labels:
    {{- include "grapevine.labels" $ | nindent 4 }}
  annotations:
    grapevine/generated: "true"
data:
  {{- toYaml . | nindent 2 }}
{{- end }}
