{{- /* Refuses values that would harm a cluster that exists. Without a cluster to look at, lookup finds nothing. */}}
{{- $roles := include "synod.roles" . | fromYaml }}{{ $namespace := .Release.Namespace }}

{{- if and .Values.separateRoles (ne (int .Values.replicas) 3) }}
{{- fail "replicas has no effect with separateRoles: set roles.acceptors, roles.proposers and roles.learners" }}
{{- end }}

{{- $own := printf "data-%s-0" ($roles.replica | default $roles.acceptor).name }}
{{- if not (lookup "v1" "PersistentVolumeClaim" $namespace $own) }}
{{- range compact (list .Release.Name (printf "%s-acceptor" .Release.Name) (ternary "acceptor" "" .Release.IsUpgrade)) }}
{{- if lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" .) }}
{{- fail (printf "the claim data-%s-0 shows that this release ran with another separateRoles or shortNames, and new pods would begin an empty log. Keep those values, or restore a backup into another release" .) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* A pod that was removed from the members is not ready. */}}
{{- range omit $roles "client" }}
{{- $leaving := printf "%s-%d" .name (int .count) }}
{{- $pod := lookup "v1" "Pod" $namespace $leaving }}
{{- range dig "status" "conditions" list $pod }}
{{- if and (eq .type "Ready") (eq .status "True") }}
{{- fail (printf "these values would stop %s, which is a member. To keep the release's values, add --reset-then-reuse-values. To shrink, first run 'synod members remove', and wait until the pod is not ready" $leaving) }}
{{- end }}
{{- end }}
{{- end }}
