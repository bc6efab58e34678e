{{- if (.Values.ingress).enabled }}
{{- $ingress := .Values.ingress }}{{ $name := include "synod.name" . }}
{{- $host := required "ingress.enabled needs ingress.host, the name by which applications connect" $ingress.host }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "synod.metadata" (list . (printf "%s-api" $name)) | nindent 2 }}
  {{- with $ingress.annotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ $key }}: {{ include "synod.text" $value | quote }}
    {{- end }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecretName }}
  tls:
    - {hosts: [{{ quote $host }}], secretName: {{ quote . }}}
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        # The metrics need no token, so only the applications' paths are passed on.
        paths:
          {{- range list "/api" "/ws" }}
          - {path: {{ . }}, pathType: Prefix, backend: {service: {name: {{ $name }}-api, port: {name: http}}}}
          {{- end }}
{{- if .Values.networkPolicy.enabled }}
{{- $controller := required "ingress.enabled needs ingress.controllerNamespace, or the network policies would keep the ingress controller out" $ingress.controllerNamespace }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "synod.metadata" (list . (printf "%s-ingress" $name)) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "synod.selector" (list . (include "synod.reader" . | fromYaml).role) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ include "synod.text" $controller | quote }}}
      ports:
        - {port: http, protocol: TCP}
{{- end }}
{{- end }}
