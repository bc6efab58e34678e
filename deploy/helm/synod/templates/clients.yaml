{{- with (include "synod.roles" . | fromYaml).client }}
{{- $of := list $ .role }}
apiVersion: v1
kind: Service
metadata:
  {{- include "synod.metadata" (list $ .name) | nindent 2 }}
spec:
  selector:
    {{- include "synod.selector" $of | nindent 4 }}
  ports:
    - {name: http, port: {{ .http }}, targetPort: http, protocol: TCP}
---
# Client-services are no members, so their number may change at any time.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "synod.metadata" (list $ .name) | nindent 2 }}
spec:
  replicas: {{ .count }}
  selector:
    matchLabels:
      {{- include "synod.selector" $of | nindent 6 }}
  template:
    {{- include "synod.podTemplate" (list $ .) | nindent 4 }}
{{- end }}
