{{- define "synod.monitoringMetadata" -}}
{{- $root := index . 0 }}
{{- include "synod.metadata" . }}
  {{- range $name, $value := $root.Values.monitoring.labels }}
  {{ $name }}: {{ quote $value }}
  {{- end }}
{{- end }}
{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "synod.monitoringMetadata" (list . (include "synod.name" .)) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "synod.labels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /actuator/prometheus
      {{- with include "synod.tlsSecret" . }}
      scheme: https
      tlsConfig:
        ca: {secret: {name: {{ quote . }}, key: ca.crt}}
        serverName: {{ include "synod.name" $ }}-api.{{ include "synod.domain" $ }}
      {{- end }}
      # The alert rules and the dashboards expect these labels.
      relabelings:
        - {action: replace, targetLabel: job, replacement: synod}
        - {action: replace, targetLabel: cluster, replacement: {{ .Release.Namespace }}/{{ include "synod.name" . }}}
        - action: replace
          targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_container_name, __meta_kubernetes_pod_name]
          regex: "(.+);.*-([^-]+)"
          replacement: $1-$2
{{- end }}
{{- if .Values.monitoring.alertRules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "synod.monitoringMetadata" (list . (include "synod.name" .)) | nindent 2 }}
spec:
  {{- .Files.Get "files/rules/synod.yml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboards }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "synod.monitoringMetadata" (list . (printf "%s-dashboards" (include "synod.name" .))) | nindent 2 }}
    grafana_dashboard: "1"
data:
  {{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
  synod-{{ base $path }}: {{ $.Files.Get $path | toJson }}
  {{- end }}
{{- end }}
