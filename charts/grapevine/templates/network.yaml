{{- include "grapevine.prepare" . -}}
{{- if .Values.networkPolicy.enabled -}}
{{/* k8s/base/network.yaml explains these settings. */ -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grapevine.name" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{ include "grapevine.selector" . }}
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{ include "grapevine.selector" . }}
      ports:
        - protocol: UDP
          port: 7946
        - protocol: TCP
          port: 7946
    - ports:
        - protocol: TCP
          port: 8080
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - protocol: TCP
          port: 8080
    {{- if .Values.redis.enabled }}
    - ports:
        - protocol: TCP
          port: 6379
        {{- if .Values.redis.sentinel.enabled }}
        - protocol: TCP
          port: 26379
        - protocol: TCP
          port: 6380
        {{- end }}
      {{- if eq .Values.service.type "ClusterIP" }}
      from:
        - namespaceSelector: {}
      {{- end }}
    {{- end }}
    {{- with .Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels:
              {{ include "grapevine.selector" . }}
      ports:
        - protocol: UDP
          port: 7946
        - protocol: TCP
          port: 7946
    - ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
