{{- $reader := include "synod.reader" . | fromYaml -}}
# Leads applications and the console to a pod that serves the log.
apiVersion: v1
kind: Service
metadata:
  {{- include "synod.metadata" (list . (printf "%s-api" (include "synod.name" .))) | nindent 2 }}
  {{- with (.Values.ingress).serviceAnnotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ $key }}: {{ include "synod.text" $value | quote }}
    {{- end }}
  {{- end }}
spec:
  selector:
    {{- include "synod.selector" (list . $reader.role) | nindent 4 }}
  ports:
    - {name: http, port: {{ $reader.http }}, targetPort: http, protocol: TCP{{ if include "synod.tlsSecret" . }}, appProtocol: https{{ end }}}
---
# Names the voting pods that are ready and not being deleted. If there is none, a stopping member waits for nothing.
apiVersion: v1
kind: Service
metadata:
  {{- include "synod.metadata" (list . (printf "%s-ready" (include "synod.name" .))) | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "synod.selector" (list . (ternary "acceptor" "replica" .Values.separateRoles)) | nindent 4 }}
