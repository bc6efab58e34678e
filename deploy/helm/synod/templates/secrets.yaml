{{- define "synod.hook" -}}
{{- include "synod.metadata" (list . (printf "%s-secrets" (include "synod.name" .))) }}
annotations:
  helm.sh/hook: pre-install,pre-upgrade
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{- /* Only the manifests of deploy/kubernetes are rendered in this way. */}}
{{- $forKubectl := and .Values.shortNames (not (include "synod.hasCluster" .)) }}
{{- $of := list . (include "synod.reader" . | fromYaml).role }}
{{- define "synod.secretsContainer" -}}
name: secrets
{{ include "synod.containerFields" . }}
command: [synod, secrets, create, {{ include "synod.name" (index . 0) | quote }}]
terminationMessagePolicy: FallbackToLogsOnError
{{ include "synod.commandResources" . }}
{{- end -}}
# A pod makes the keys and tokens that do not exist yet. So they are in no manifest, and outlive the release as the
# volumes do.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "synod.hook" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "synod.hook" . | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
    resourceNames:
      {{- range list "keys" "client-keys" "http" "operator" "application" }}
      - {{ include "synod.name" $ }}-{{ . }}
      {{- end }}
  {{- if $forKubectl }}
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [delete]
    resourceNames: [{{ include "synod.name" . }}-secrets]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "synod.hook" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "synod.name" . }}-secrets}
subjects:
  - {kind: ServiceAccount, name: {{ include "synod.name" . }}-secrets, namespace: {{ quote .Release.Namespace }}}
---
{{- if $forKubectl }}
# Kubernetes does not let a job change, so a job would keep corrected manifests from being applied.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "synod.hook" . | nindent 2 }}
    helm.sh/hook-weight: "1"
spec:
  # Two pods would compete for the same secrets.
  strategy: {type: Recreate}
  {{- $labels := dict "app.kubernetes.io/name" (printf "%s-secrets" (include "synod.name" .)) | toJson }}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- include "synod.podFields" . | nindent 6 }}
      serviceAccountName: {{ include "synod.name" . }}-secrets
      initContainers:
        - {{ include "synod.secretsContainer" $of | indent 10 | trim }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      containers:
        # The Deployment deletes itself, so that applying the manifests later makes the missing secrets again.
        - name: finish
          {{- include "synod.containerFields" $of | nindent 10 }}
          command:
            - bash
            - -c
            - trap 'exit 0' TERM; sleep 120 & wait; exec synod secrets finish {{ include "synod.name" . }}
          {{- include "synod.commandResources" . | nindent 10 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
{{- else }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "synod.hook" . | nindent 2 }}
    helm.sh/hook-weight: "1"
spec:
  backoffLimit: 3
  # A job cannot be changed, so it must be gone before manifests with another image are applied.
  ttlSecondsAfterFinished: 120
  {{- if not (include "synod.hasCluster" .) }}
  # A job whose image cannot be pulled would never finish, and so would never go.
  activeDeadlineSeconds: 900
  {{- end }}
  template:
    spec:
      {{- include "synod.podFields" . | nindent 6 }}
      serviceAccountName: {{ include "synod.name" . }}-secrets
      restartPolicy: Never
      containers:
        - {{ include "synod.secretsContainer" $of | indent 10 | trim }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
{{- end }}
