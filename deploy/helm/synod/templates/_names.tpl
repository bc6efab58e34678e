{{/* What the names of all objects begin with. */}}
{{- define "synod.name" }}{{ .Values.fullnameOverride | default .Release.Name }}{{ end }}

{{/*
The name of a StatefulSet or CronJob, which may have 52 characters. Takes the list (root, suffix). A hash keeps shortened
names apart.
*/}}
{{- define "synod.workloadName" -}}
{{- $name := include "synod.name" (index . 0) }}{{ $suffix := index . 1 }}
{{- if gt (len (print $name $suffix)) 52 }}
{{- $name = printf "%s-%s" (trunc 34 $name) (sha256sum $name | trunc 8) }}
{{- end }}
{{- print $name $suffix }}
{{- end }}

{{/* A value as text. Helm reads every number of a file as a float, and would print ten million as 1e+07. */}}
{{- define "synod.text" }}{{ ternary (int64 .) . (kindIs "float64" .) }}{{ end }}

{{/*
Is empty if the chart is only rendered, because lookup then does not even find an empty list. Whoever installs the chart
may list jobs, since Helm waits for a hook in that way.
*/}}
{{- define "synod.hasCluster" }}{{ if lookup "batch/v1" "Job" .Release.Namespace "" }}true{{ end }}{{ end }}

{{/* The roles that this release runs, as YAML: for each its name in the cluster, its count and its ports. */}}
{{- define "synod.roles" -}}
{{- if .Values.separateRoles }}
{{- range $role, $port := dict "proposer" 7600 "acceptor" 7700 "learner" 7800 "client" 7900 }}
{{ $role }}:
  role: {{ $role }}
  {{- if $.Values.shortNames }}
  name: {{ $role }}
  {{- else if eq $role "client" }}
  name: {{ include "synod.name" $ }}-client
  {{- else }}
  name: {{ include "synod.workloadName" (list $ (print "-" $role)) }}
  {{- end }}
  count: {{ get $.Values.roles (printf "%ss" $role) }}
  udp: {{ $port }}
  http: {{ add $port 1000 }}
{{- end }}
{{- else }}
replica: {role: replica, name: {{ include "synod.workloadName" (list . "") | quote }}, count: {{ .Values.replicas }}, udp: 7500, http: 8500}
{{- end }}
{{- end }}

{{/* The role whose pods serve the log, as YAML. */}}
{{- define "synod.reader" -}}
{{- get (include "synod.roles" . | fromYaml) (ternary "learner" "replica" .Values.separateRoles) | toYaml }}
{{- end }}

{{/* What follows the name of a service in its full name, which is the same from every namespace. */}}
{{- define "synod.domain" -}}
{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The secret with the pods' certificate. Is empty if HTTP is plain. */}}
{{- define "synod.tlsSecret" -}}
{{- if ne (toString .Values.tls.enabled) "false" }}{{ .Values.tls.secretName | default (printf "%s-certificate" (include "synod.name" .)) }}{{ end }}
{{- end }}

{{/*
The names for the certificate that the chart makes, separated by commas. A resolver completes a short name, so each name
is there in every length. The job's pod fills the namespace in, because Kustomize may change it.
*/}}
{{- define "synod.certifiedNames" -}}
{{- $hosts := list (printf "%s-api" (include "synod.name" .)) }}{{ $names := list }}
{{- range include "synod.roles" . | fromYaml }}
{{- $hosts = append $hosts (ternary .name (print "*." .name) (eq .role "client")) }}
{{- end }}
{{- range $host := $hosts }}
{{- range list "" ".$(POD_NAMESPACE)" ".$(POD_NAMESPACE).svc" (print ".$(POD_NAMESPACE).svc." $.Values.clusterDomain) }}
{{- $names = append $names (print $host .) }}
{{- end }}
{{- end }}
{{- join "," $names }}
{{- end }}

{{/* The UDP addresses of a role's pods. Takes the list (role, what follows the name of the role's service). */}}
{{- define "synod.addresses" -}}
{{- $role := index . 0 }}{{ $suffix := index . 1 }}
{{- range $id := until (int $role.count) }}
{{- if $id }},{{ end }}{{ $role.name }}-{{ $id }}.{{ $role.name }}{{ $suffix }}:{{ $role.udp }}
{{- end }}
{{- end }}

{{/* Takes the list (root, role's name). */}}
{{- define "synod.image" -}}
{{- $root := index . 0 }}
{{- with $root.Values.image.registry }}{{ trimSuffix "/" . }}/{{ end -}}
synod-{{ index . 1 }}:{{ include "synod.tag" $root }}
{{- end }}

{{- define "synod.tag" }}{{ include "synod.text" .Values.image.tag | default .Chart.AppVersion }}{{ end }}

{{/*
The format to which the images convert a store, and above which they open none (docs/reference/older-versions.md). Is
empty if the tag is no version, or a version that this chart does not know.
*/}}
{{- define "synod.storeFormat" -}}
{{- with regexFind `^v?\d+\.\d+\.\d+` (include "synod.tag" .) }}
{{- if semverCompare "<0.8.0" . }}2{{ else if semverCompare "<0.9.0" . }}3{{ end }}
{{- end }}
{{- end }}

{{/* The labels that all pods of the release have, except the pod that makes the secrets. */}}
{{- define "synod.labels" -}}
app.kubernetes.io/part-of: synod
{{- if not .Values.shortNames }}
app.kubernetes.io/instance: {{ include "synod.name" . | quote }}
{{- end }}
{{- end }}

{{/* The labels that select the pods of a role. Takes the list (root, role's name). */}}
{{- define "synod.selector" -}}
{{- $root := index . 0 -}}
app.kubernetes.io/name: {{ index . 1 }}
{{- if not $root.Values.shortNames }}
app.kubernetes.io/instance: {{ include "synod.name" $root | quote }}
{{- end }}
{{- end }}

{{/* The labels of a role's objects and pods. Takes the list (root, role's name). */}}
{{- define "synod.roleLabels" -}}
app.kubernetes.io/name: {{ index . 1 }}
{{ include "synod.labels" (index . 0) }}
{{- end }}

{{/* The metadata of an object. Takes the list (root, name). */}}
{{- define "synod.metadata" -}}
{{- $root := index . 0 -}}
name: {{ index . 1 | quote }}
namespace: {{ quote $root.Release.Namespace }}
labels:
  {{- include "synod.labels" $root | nindent 2 }}
{{- end }}
