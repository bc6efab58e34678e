{{- $roles := include "synod.roles" . | fromYaml }}
{{- $forServices := printf ".%s" (include "synod.domain" .) }}{{ $forCommands := $forServices }}
{{- if and .Values.shortNames (not .Values.tls.secretName) }}
{{- /*
Kustomize may put these manifests into any namespace of any domain. A service fills the placeholder in, which a command
cannot do, and every pod's resolver adds the domain. A certificate of the user's has only the full names, though.
*/}}
{{- $forServices = ".${POD_NAMESPACE}.svc" }}{{ $forCommands = "" }}
{{- end }}
# A change of these lists restarts no pod, because a running member takes the members from the log.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "synod.metadata" (list . (printf "%s-cluster" (include "synod.name" .))) | nindent 2 }}
data:
  {{- range omit $roles "client" }}
  PAXOS_CLUSTER_{{ upper .role }}S: {{ include "synod.addresses" (list . $forServices) }}
  {{- end }}
  {{- with $roles.client }}
  PAXOS_LEARNER_CLIENTSERVICES: {{ .name }}{{ $forServices }}:{{ .http }}
  {{- end }}
  PAXOS_SECURITY_TOKENSFILE: /etc/synod/http/tokens
  PAXOS_SECURITY_HTTPTOKENFILE: /etc/synod/http/cluster.token
---
# The cluster file for commands and for the Java library.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "synod.metadata" (list . (printf "%s-members" (include "synod.name" .))) | nindent 2 }}
data:
  {{- with include "synod.storeFormat" . }}
  # The chart's checks of an update and of a rollback read this.
  store-format: {{ quote . }}
  {{- end }}
  cluster.properties: |
    {{- range omit $roles "client" }}
    paxos.cluster.{{ .role }}s={{ include "synod.addresses" (list . $forCommands) }}
    {{- end }}
    {{- range $name, $value := .Values.properties }}
    {{- if regexMatch "^paxos\\.(cluster|quorum|timing|limits)\\." $name }}
    {{ $name }}={{ include "synod.text" $value }}
    {{- end }}
    {{- end }}
