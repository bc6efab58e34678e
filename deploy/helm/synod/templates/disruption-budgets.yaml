{{- if .Values.disruptionBudget.enabled }}
{{- range include "synod.roles" . | fromYaml }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "synod.metadata" (list $ .name) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "synod.selector" (list $ .role) | nindent 6 }}
{{- end }}
{{- end }}
