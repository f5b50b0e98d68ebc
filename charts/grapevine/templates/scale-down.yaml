{{- include "grapevine.prepare" . -}}
{{- /*
A voter with a disk keeps its seat when it stops, so the pods that go have to give up their votes first. When all pods go, the voters stay as they are.
An upgrade that is known to remove no pod runs no Job. A rollback runs the hooks that were stored with its target, so there the Job itself has to find out.
*/}}
{{- $replicas := include "grapevine.replicas" . | int }}
{{- if and .Values.scaleDownHook.enabled (include "grapevine.hasDisks" .) $replicas }}
{{- $name := include "grapevine.name" . }}
{{- $live := include "grapevine.liveStatefulSet" . | fromJson }}
{{- $liveReplicas := dig "spec" "replicas" 0 $live | int }}
{{- /* For each hook, the number of pods before it runs, or 0 if that is unknown. */}}
{{- $hooks := dict "rollback" 0 }}
{{- if or (not $live) (gt $liveReplicas $replicas) }}
  {{- $_ := set $hooks "upgrade" $liveReplicas }}
{{- end }}
{{- $token := and .Values.tokens.enabled (include "grapevine.adminToken" .) }}
{{- range $hook, $before := $hooks }}
{{- with $ }}
{{- $job := printf "%s-%s" $name $hook }}
{{- /* With its own name in the label, the Job's pod stays out of the Services and the disruption budget. */}}
{{- $labels := merge (dict "app.kubernetes.io/name" $job) (include "grapevine.labels" . | fromYaml) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $job }}
  labels:
    {{- toYaml $labels | nindent 4 }}
  annotations:
    helm.sh/hook: pre-{{ $hook }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 2
  activeDeadlineSeconds: 280
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        {{- merge (dict) .Values.podLabels $labels | toYaml | nindent 8 }}
      {{- with .Values.scaleDownHook.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      restartPolicy: Never
      {{- /* An account that the chart creates may not exist yet. */}}
      {{- if $before }}
      serviceAccountName: {{ $live.spec.template.spec.serviceAccountName | quote }}
      {{- else if not .Values.serviceAccount.create }}
      serviceAccountName: {{ include "grapevine.serviceAccount" . }}
      {{- end }}
      {{- include "grapevine.podSettings" . | nindent 6 }}
      {{- with pick .Values.affinity "nodeAffinity" }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: remove-voters
          {{- include "grapevine.containerSettings" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              {{- .Files.Get "files/remove-voters.sh" | trim | nindent 14 }}
            - remove-voters
          args: [{{ quote $name }}, {{ quote $replicas }}, {{ quote $before }}]
          env:
            - { name: GRAPEVINE_URL, value: "{{ .Values.tls.enabled | ternary "https" "http" }}://{{ $name }}:8080" }
            {{- if .Values.tls.enabled }}
            - { name: GRAPEVINE_CACERT, value: /etc/grapevine-tls }
            {{- end }}
            {{- if $token }}
            - { name: GRAPEVINE_TOKEN_FILE, value: /etc/grapevine-access/admin }
            {{- end }}
          resources:
            requests: { cpu: 100m, memory: 192Mi }
            limits: { cpu: "1", memory: 192Mi }
          volumeMounts:
            {{- if .Values.tls.enabled }}
            - { name: tls, mountPath: /etc/grapevine-tls, readOnly: true }
            {{- end }}
            {{- if $token }}
            - { name: access, mountPath: /etc/grapevine-access, readOnly: true }
            {{- end }}
      volumes:
        {{- if .Values.tls.enabled }}
        - name: tls
          secret:
            secretName: {{ include "grapevine.tlsSecret" . }}
            optional: true
            items: [{ key: ca.crt, path: ca.crt }, { key: tls.crt, path: tls.crt }]
        {{- end }}
        {{- if $token }}
        - name: access
          secret: { secretName: {{ include "grapevine.accessSecret" . }}, optional: true, items: [{ key: {{ quote $token }}, path: admin }] }
        {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# For namespaces that deny all egress by default.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $job }}
  labels:
    {{- toYaml $labels | nindent 4 }}
  annotations:
    helm.sh/hook: pre-{{ $hook }}
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $job }}
  policyTypes: ["Egress"]
  egress:
    - to:
        - podSelector:
            matchLabels:
              {{ include "grapevine.selector" . }}
      ports: [{ protocol: TCP, port: 8080 }]
    - ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
