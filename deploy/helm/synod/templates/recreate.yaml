{{- /* Changes if an upgrade changes the pods of a role. Takes the list (root, role). */}}
{{- define "synod.checksum" }}{{ include "synod.podTemplate" . | fromYaml | toJson | sha256sum }}{{ end }}

{{- /*
A rolling update waits until its first pod is ready, and no member is ready alone. So it cannot repair a StatefulSet in
which no pod is ready. Helm deletes such a StatefulSet to make room for this empty hook of the same name, deletes the hook
too, and then creates the StatefulSet anew. The claims stay, unless someone has told Kubernetes to delete them.
*/}}
{{- range omit (include "synod.roles" . | fromYaml) "client" }}
{{- $set := lookup "apps/v1" "StatefulSet" $.Release.Namespace .name }}
{{- if and (dig "status" "replicas" 0 $set) (not (dig "status" "readyReplicas" 0 $set))
  (ne (dig "metadata" "annotations" "synod/checksum" "" $set) (include "synod.checksum" (list $ .)))
  (ne (dig "spec" "persistentVolumeClaimRetentionPolicy" "whenDeleted" "" $set) "Delete")
  (not (and (eq $.Values.updateStrategy "OnDelete") (has .role (list "replica" "acceptor")))) }}
{{- if lt (int .count) (int $set.spec.replicas) }}
{{- fail (printf "no pod of %s is ready, and these values would leave %d of its %d pods, which may be members. To keep the release's values, add --reset-then-reuse-values. Change the number of pods in an upgrade of its own" .name (int .count) (int $set.spec.replicas)) }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "synod.metadata" (list $ .name) | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
    # Nothing is deleted before the job for the secrets has succeeded.
    helm.sh/hook-weight: "2"
spec:
  serviceName: {{ quote .name }}
  replicas: 0
  selector:
    matchLabels:
      {{- include "synod.selector" (list $ .role) | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "synod.roleLabels" (list $ .role) | nindent 8 }}
    spec:
      {{- include "synod.podFields" $ | nindent 6 }}
      containers:
        - name: {{ .role }}
          {{- include "synod.containerFields" (list $ .role) | nindent 10 }}
          {{- include "synod.commandResources" $ | nindent 10 }}
{{- end }}
{{- end }}
