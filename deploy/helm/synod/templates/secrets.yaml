{{- define "synod.hook" -}}
{{- include "synod.metadata" (list . (printf "%s-secrets" (include "synod.name" .))) }}
annotations:
  helm.sh/hook: pre-install,pre-upgrade
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}
{{- $certifies := and (include "synod.tlsSecret" .) (not .Values.tls.secretName) -}}
# A job makes the keys, tokens and certificates that do not exist yet. So they are in no manifest, and outlive the
# release as the volumes do.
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
  {{- if $certifies }}
      - {{ include "synod.name" . }}-authority
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, update]
    resourceNames: [{{ include "synod.tlsSecret" . | quote }}]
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
        - name: secrets
          {{- include "synod.containerFields" (list . (include "synod.reader" . | fromYaml).role) | nindent 10 }}
          command: [synod, secrets, create, {{ include "synod.name" . | quote }}]
          {{- if $certifies }}
          args: [--certificate, {{ include "synod.certifiedNames" . | quote }}]
          env:
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          {{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          {{- include "synod.commandResources" . | nindent 10 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
