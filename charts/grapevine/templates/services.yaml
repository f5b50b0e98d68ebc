{{- include "grapevine.prepare" . -}}
{{/* k8s/base/services.yaml explains these settings. */ -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grapevine.name" . }}-gossip
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{ include "grapevine.selector" . }}
  ports:
    - name: gossip-udp
      protocol: UDP
      port: 7946
      targetPort: gossip-udp
    - name: gossip-tcp
      protocol: TCP
      port: 7946
      targetPort: gossip-tcp
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grapevine.name" . }}
  labels:
    {{- include "grapevine.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- with .Values.service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  {{- if .Values.service.sameZone }}
  trafficDistribution: {{ semverCompare ">=1.34.0-0" .Capabilities.KubeVersion.Version | ternary "PreferSameZone" "PreferClose" }}
  {{- end }}
  selector:
    {{ include "grapevine.selector" . }}
  ports:
    - name: http
      protocol: TCP
      appProtocol: {{ .Values.tls.enabled | ternary "https" "http" }}
      port: 8080
      targetPort: http
    {{- if .Values.redis.enabled }}
    - name: redis
      protocol: TCP
      port: 6379
      targetPort: redis
    {{- if .Values.redis.sentinel.enabled }}
    - name: sentinel
      protocol: TCP
      port: 26379
      targetPort: sentinel
    {{- end }}
    {{- end }}
