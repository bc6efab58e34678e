{{/* The fields that every pod has. They meet the Pod Security Standard "restricted". */}}
{{- define "synod.podFields" -}}
enableServiceLinks: false
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- /* With --reuse-values, a release lacks the values that the chart has got since its installation. Its volumes belong to this user. */}}
{{- if not (and (hasKey .Values "fullnameOverride") (hasKey .Values "priorityClassName")) }}
{{- $context = merge $context (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) }}
{{- end }}
{{- range $name, $value := .Values.podSecurityContext }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $context $name }}{{ else }}{{ $_ := set $context $name $value }}{{ end }}
{{- end }}
securityContext:
  {{- toYaml $context | nindent 2 }}
{{- end }}

{{/* The fields that every container has. Takes the list (root, name of the image's role). */}}
{{- define "synod.containerFields" -}}
image: {{ include "synod.image" . | quote }}
imagePullPolicy: {{ (index . 0).Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The resources of a container that runs only a command. */}}
{{- define "synod.commandResources" -}}
resources:
  requests: {cpu: 50m, memory: 128Mi}
  limits: {memory: 768Mi}
{{- end }}

{{/*
The secrets that a pod mounts, as YAML: the folder under /etc/synod, and the secret's name. Takes the list (root, role's
name). No pod has both kinds of key, and a client-service does not have the operator's token.
*/}}
{{- define "synod.secrets" -}}
{{- $root := index . 0 }}{{ $role := index . 1 }}{{ $release := include "synod.name" $root }}
{{- if has $role (list "client" "backup" "rollback") }}
client: {{ $release }}-client-keys
{{- else }}
cluster: {{ $release }}-keys
{{- end }}
http: {{ $release }}-http
{{- if not (has $role (list "client" "rollback")) }}
operator: {{ $release }}-operator
{{- end }}
{{- with include "synod.tlsSecret" $root }}
tls: {{ . | quote }}
{{- end }}
{{- end }}

{{/* The name of the volume for one of those folders. */}}
{{- define "synod.volumeName" }}{{ ternary "keys" . (has . (list "cluster" "client")) }}{{ end }}

{{/* The variables by which the command synod finds the cluster. Takes the list (root, role's name). */}}
{{- define "synod.commandEnv" -}}
{{- $secrets := include "synod.secrets" . | fromYaml -}}
- {name: SYNOD_CLUSTER, value: /etc/synod/members/cluster.properties}
- {name: SYNOD_TOKEN_FILE, value: /etc/synod/{{ if $secrets.operator }}operator/operator{{ else }}http/cluster{{ end }}.token}
- {name: PAXOS_SECURITY_KEYFILE, value: /etc/synod/{{ if $secrets.cluster }}cluster/cluster{{ else }}client/client{{ end }}.keys}
{{- if $secrets.tls }}
- {name: SYNOD_CA_FILE, value: /etc/synod/tls/ca.crt}
{{- end }}
{{- end }}

{{/* Takes the list (root, role's name). */}}
{{- define "synod.volumeMounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: members, mountPath: /etc/synod/members, readOnly: true}
{{- range $folder, $_ := include "synod.secrets" . | fromYaml }}
- {name: {{ include "synod.volumeName" $folder }}, mountPath: /etc/synod/{{ $folder }}, readOnly: true}
{{- end }}
{{- end }}

{{/*
Takes the list (root, role's name). The mode 288 is 0440, for the pod's group. Whoever has made the tokens by hand may
keep the operator's token outside the cluster. The check before a rollback must start whatever the release lacks.
*/}}
{{- define "synod.volumes" -}}
{{- $optional := eq (index . 1) "rollback" -}}
- {name: tmp, emptyDir: {}}
- {name: members, configMap: {name: {{ include "synod.name" (index . 0) }}-members{{ if $optional }}, optional: true{{ end }}}}
{{- range $folder, $secret := include "synod.secrets" . | fromYaml }}
- {name: {{ include "synod.volumeName" $folder }}, secret: {secretName: {{ quote $secret }}, defaultMode: 288{{ if or $optional (eq $folder "operator") }}, optional: true{{ end }}}}
{{- end }}
{{- end }}

{{/* The template of a service's pods. Takes the list (root, role). */}}
{{- define "synod.podTemplate" -}}
{{- $root := index . 0 }}{{ $role := index . 1 }}{{ $of := list $root $role.role }}{{ $values := $root.Values }}
{{- $tls := include "synod.tlsSecret" $root }}{{ $scheme := ternary "HTTP" "HTTPS" (empty $tls) -}}
metadata:
  labels:
    {{- include "synod.roleLabels" $of | nindent 4 }}
  annotations:
    {{- $annotations := dict "prometheus.io/scrape" "true" "prometheus.io/scheme" (lower $scheme)
      "prometheus.io/port" $role.http "prometheus.io/path" "/actuator/prometheus" }}
    {{- range $name, $value := mergeOverwrite $annotations ($values.podAnnotations | default dict) }}
    {{ $name }}: {{ include "synod.text" $value | quote }}
    {{- end }}
    # A service reads the members' names only when it starts, so another domain must replace the pod.
    synod/cluster-domain: {{ quote $values.clusterDomain }}
spec:
  {{- include "synod.podFields" $root | nindent 2 }}
  automountServiceAccountToken: {{ ($values.jwt).serviceAccounts | default false }}
  {{- if eq $role.role "client" }}
  terminationGracePeriodSeconds: 30
  {{- else }}
  # A member keeps running for as long as the cluster cannot spare it, up to this time. Otherwise it stops within seconds.
  terminationGracePeriodSeconds: {{ $values.terminationGracePeriodSeconds | default 604800 | int64 }}
  {{- end }}
  {{- $sameRole := dict "matchLabels" (include "synod.selector" $of | fromYaml) }}
  {{- with $values.topologySpreadConstraints }}
  topologySpreadConstraints:
    {{- range . }}
    - {{ set (deepCopy .) "labelSelector" (.labelSelector | default $sameRole) | toJson }}
    {{- end }}
  {{- end }}
  affinity:
    podAntiAffinity:
      {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $sameRole }}
      {{- if and (eq $values.antiAffinity "required") (has $role.role (list "replica" "acceptor")) }}
      requiredDuringSchedulingIgnoredDuringExecution:
        {{- list $term | toYaml | nindent 8 }}
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution:
        {{- list (dict "weight" 100 "podAffinityTerm" $term) | toYaml | nindent 8 }}
      {{- end }}
  containers:
    - name: {{ $role.role }}
      {{- include "synod.containerFields" $of | nindent 6 }}
      ports:
        - {name: paxos, containerPort: {{ $role.udp }}, protocol: UDP}
        - {name: http, containerPort: {{ $role.http }}, protocol: TCP}
      envFrom:
        - configMapRef: {name: {{ include "synod.name" $root }}-cluster}
      env:
        {{- if eq $role.role "client" }}
        - {name: PAXOS_ID, value: "0"}
        {{- else }}
        - name: PAXOS_ID
          valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
        {{- end }}
        {{- if $values.shortNames }}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        {{- end }}
        - {name: SERVER_PORT, value: "{{ $role.http }}"}
        {{- include "synod.commandEnv" $of | nindent 8 }}
        {{- if $tls }}
        - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_CERTIFICATE, value: "file:/etc/synod/tls/tls.crt"}
        - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_PRIVATEKEY, value: "file:/etc/synod/tls/tls.key"}
        - {name: SPRING_SSL_BUNDLE_PEM_SERVER_RELOADONUPDATE, value: "true"}
        - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE, value: "file:/etc/synod/tls/ca.crt"}
        - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE, value: "true"}
        - {name: SERVER_SSL_BUNDLE, value: server}
        - {name: PAXOS_SECURITY_HTTPBUNDLE, value: cluster}
        {{- else }}
        {{- /* This is not in the ConfigMap, which a pod of version 0.7.0 would read at a restart, and refuse. */}}
        - {name: PAXOS_SECURITY_ALLOWPLAINHTTP, value: "true"}
        {{- end }}
        {{- with ($values.jwt).issuer }}
        - {name: PAXOS_SECURITY_JWT_ISSUER, value: {{ quote . }}}
        - {name: PAXOS_SECURITY_JWT_AUDIENCE, value: {{ $values.jwt.audience | default "synod" | quote }}}
        {{- end }}
        {{- range $i, $subject := ($values.jwt).subjects | default dict | keys | sortAlpha }}
        - name: PAXOS_SECURITY_JWT_SUBJECTS_{{ $i }}
          value: {{ prepend (get $values.jwt.subjects $subject) $subject | join " " | quote }}
        {{- end }}
        {{- if ($values.jwt).serviceAccounts }}
        # The API server's certificate need not name kubernetes.default.svc. The image's start script sets this variable.
        - {name: PAXOS_SECURITY_JWT_KEYSURL, value: "${KUBERNETES_API_URL}/openid/v1/jwks"}
        - {name: PAXOS_SECURITY_JWT_KEYSTOKENFILE, value: /var/run/secrets/kubernetes.io/serviceaccount/token}
        - {name: PAXOS_SECURITY_JWT_CAFILE, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
        {{- end }}
        {{- with $values.javaOptions }}
        - {name: SYNOD_JAVA_OPTS, value: {{ quote . }}}
        {{- end }}
        {{- range $name, $value := $values.properties }}
        - name: {{ $name | replace "-" "" | replace "." "_" | upper }}
          value: {{ include "synod.text" $value | quote }}
        {{- end }}
      # A service first opens its stores. The conversion of an old one may take hours, and begins again after a restart.
      # A failed probe does not wait until the pod can be spared.
      startupProbe:
        httpGet: {path: /actuator/health/liveness, port: http, scheme: {{ $scheme }}}
        periodSeconds: 2
        timeoutSeconds: 2
        failureThreshold: 43200
        terminationGracePeriodSeconds: 30
      # For a restore, a service starts again within its process, and does not answer meanwhile.
      livenessProbe:
        httpGet: {path: /actuator/health/liveness, port: http, scheme: {{ $scheme }}}
        periodSeconds: 10
        timeoutSeconds: 4
        failureThreshold: 9
        terminationGracePeriodSeconds: 30
      readinessProbe:
        httpGet: {path: /actuator/health/member, port: http, scheme: {{ $scheme }}}
        periodSeconds: 2
        timeoutSeconds: 4
        failureThreshold: 2
      lifecycle:
        preStop:
          exec:
            command: [/opt/synod/bin/before-stop, {{ include "synod.name" $root }}-ready]
      resources:
        {{- toYaml $values.resources | nindent 8 }}
      volumeMounts:
        - {name: data, mountPath: /var/lib/synod}
        {{- include "synod.volumeMounts" $of | nindent 8 }}
  volumes:
    {{- if has $role.role (list "client" "proposer") }}
    - {name: data, emptyDir: {}}
    {{- end }}
    {{- include "synod.volumes" $of | nindent 4 }}
{{- end }}
