{{- if .Values.networkPolicy.enabled }}
{{- $own := dict "matchLabels" (include "synod.labels" . | fromYaml) }}
# Datagrams are sealed, and HTTP asks for tokens. These policies keep strangers from even trying, provided that the
# network plug-in enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "synod.metadata" (list . (printf "%s-peers" (include "synod.name" .))) | nindent 2 }}
spec:
  podSelector: {{ toJson $own }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {{ toJson $own }}
      ports:
        - {port: paxos, protocol: UDP}
        - {port: http, protocol: TCP}
  egress:
    - to:
        - podSelector: {{ toJson $own }}
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        # A policy sees the port of the pod behind a service, and the DNS of OpenShift listens on this one.
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
        {{- if (.Values.jwt).issuer }}
        {{- range .Values.jwt.ports | default (list 443 6443 8443) }}
        - {port: {{ . }}, protocol: TCP}
        {{- end }}
        {{- end }}
{{- /* The Java library and the command line send datagrams to the members. The answers count as the same connection. */}}
{{- range $name, $rule := dict
  "applications" (list (list "client" "learner" "replica") "http" "TCP")
  "library" (list (list "acceptor" "proposer" "learner" "replica") "paxos" "UDP") }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "synod.metadata" (list $ (printf "%s-%s" (include "synod.name" $) $name)) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{ toJson $own.matchLabels }}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [{{ index $rule 0 | join ", " }}]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector: {matchLabels: {synod-access: "true"}}
      ports:
        - {port: {{ index $rule 1 }}, protocol: {{ index $rule 2 }}}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "synod.metadata" (list . (printf "%s-monitoring" (include "synod.name" .))) | nindent 2 }}
spec:
  podSelector: {{ toJson $own }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ include "synod.text" .Values.networkPolicy.prometheusNamespace | quote }}}
      ports:
        - {port: http, protocol: TCP}
{{- end }}
