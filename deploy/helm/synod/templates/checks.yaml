{{- /* Refuses values that would harm a cluster that exists. Without a cluster to look at, lookup finds nothing. */}}
{{- $roles := include "synod.roles" . | fromYaml }}{{ $namespace := .Release.Namespace }}

{{- if and .Values.separateRoles (ne (int .Values.replicas) 3) }}
{{- fail "replicas has no effect with separateRoles: set roles.acceptors, roles.proposers and roles.learners" }}
{{- end }}

{{- if and (hasKey .Values "enabled") (not .Values.enabled) }}
{{- fail "enabled=false has an effect only as the condition of a dependency: add 'condition: synod.enabled' to the Chart.yaml that depends on this chart" }}
{{- end }}

{{- $own := printf "data-%s-0" ($roles.replica | default $roles.acceptor).name }}
{{- if not (lookup "v1" "PersistentVolumeClaim" $namespace $own) }}
{{- range compact (list (include "synod.workloadName" (list . "")) (include "synod.workloadName" (list . "-acceptor")) (ternary "acceptor" "" .Release.IsUpgrade)) }}
{{- if lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" .) }}
{{- fail (printf "the claim data-%s-0 shows that this release ran with another separateRoles or shortNames, and new pods would begin an empty log. Keep those values, or restore a backup into another release" .) }}
{{- end }}
{{- end }}
{{- if .Release.IsUpgrade }}
{{- range (lookup "apps/v1" "StatefulSet" $namespace "").items }}
{{- /* A release may have this chart several times, under aliases. */}}
{{- $isOwn := and (eq (dig "annotations" "meta.helm.sh/release-name" "" .metadata) $.Release.Name)
  (eq (dig "labels" "app.kubernetes.io/part-of" "" .metadata) "synod")
  (eq (dig "annotations" "synod/chart" $.Chart.Name .metadata) $.Chart.Name) }}
{{- $name := dig "labels" "app.kubernetes.io/instance" "" .metadata }}
{{- if and $isOwn $name (ne $name (include "synod.name" $)) }}
{{- fail (printf "this release runs under the name %s, and pods with another name would begin an empty log. Set fullnameOverride=%s" $name $name) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* A pod that was removed from the members is not ready. */}}
{{- range $role := omit $roles "client" }}
{{- $running := lookup "apps/v1" "StatefulSet" $namespace .name | dig "spec" "replicas" 0 }}
{{- range untilStep (int .count) (max $running (add1 .count) | int) 1 }}
{{- $leaving := printf "%s-%d" $role.name . }}
{{- range lookup "v1" "Pod" $namespace $leaving | dig "status" "conditions" list }}
{{- if and (eq .type "Ready") (eq .status "True") }}
{{- fail (printf "these values would stop %s, which is a member. To keep the release's values, add --reset-then-reuse-values. To shrink, first run 'synod members remove', and wait until the pod is not ready" $leaving) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- $stored := lookup "v1" "ConfigMap" $namespace (printf "%s-members" (include "synod.name" .)) | dig "data" "store-format" "0" }}
{{- with include "synod.storeFormat" . }}
{{- if lt (atoi .) (atoi $stored) }}
{{- fail (printf "the stores of this release have format %s, which version %s cannot open. Keep image.tag, or follow 'Going back' in docs/operate/upgrading.md" $stored (include "synod.tag" $)) }}
{{- end }}
{{- end }}

{{- $tls := include "synod.tlsSecret" . }}
{{- if and .Values.tls.secretName (not $tls) }}
{{- fail "tls.secretName has no effect with tls.enabled=false: leave one of the two out" }}
{{- end }}

{{- /* Applications would lose the cluster, and a rolling update cannot mix pods with and without TLS. */}}
{{- range $role := omit $roles "client" }}
{{- with $set := lookup "apps/v1" "StatefulSet" $namespace $role.name }}
{{- $running := "" }}
{{- range dig "spec" "template" "spec" "volumes" list $set }}
{{- if eq .name "tls" }}{{ $running = .secret.secretName }}{{ end }}
{{- end }}
{{- $keep := ternary "tls.enabled=false" (print "tls.secretName=" $running) (empty $running) }}
{{- if eq $running (printf "%s-certificate" (include "synod.name" $)) }}{{ $keep = "tls.enabled=true" }}{{ end }}
{{- if and (ne (empty $running) (empty $tls)) (dig "status" "readyReplicas" 0 $set) }}
{{- fail (printf "%s runs %s TLS, and pods with and without TLS cannot call each other. To update without a stop, add --set %s. To change over, see TLS in deploy/kubernetes/README.md" $role.name (ternary "without" "with" (empty $running)) $keep) }}
{{- end }}
{{- if and (ne $running $tls) (not $.Values.tls.secretName) (not (kindIs "bool" $.Values.tls.enabled)) }}
{{- fail (printf "these values would give %s a certificate that its applications do not trust. To keep what it has, add --set %s. To change over, add --set tls.enabled=true" $role.name $keep) }}
{{- end }}
{{- end }}
{{- end }}
