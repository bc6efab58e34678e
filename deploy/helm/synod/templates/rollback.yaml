{{- /*
A rollback renders nothing, so checks.yaml does not see it. Helm runs this job of the revision to which it goes back.
Rendered manifests leave the job out, because kubectl would run it at once.
*/}}
{{- if include "synod.hasCluster" . }}
{{- $of := list . "rollback" }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "synod.metadata" (list . (printf "%s-rollback" (include "synod.name" .))) | nindent 2 }}
  annotations:
    helm.sh/hook: pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 280
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        {{- include "synod.roleLabels" $of | nindent 8 }}
    spec:
      {{- include "synod.podFields" . | nindent 6 }}
      automountServiceAccountToken: false
      restartPolicy: Never
      containers:
        - name: rollback
          {{- include "synod.containerFields" (list . (include "synod.reader" . | fromYaml).role) | nindent 10 }}
          {{- /* The script is in the chart, since image.tag may name an earlier version. */}}
          command:
            - bash
            - -c
            - {{ .Files.Get "files/before-rollback" | toJson }}
            - before-rollback
            - {{ quote .Release.Name }}
            - {{ include "synod.storeFormat" . | quote }}
            {{- range omit (include "synod.roles" . | fromYaml) "client" }}
            - {{ .name }}={{ .count }}
            {{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            {{- include "synod.commandEnv" $of | nindent 12 }}
          {{- include "synod.commandResources" . | nindent 10 }}
          volumeMounts:
            {{- include "synod.volumeMounts" $of | nindent 12 }}
      volumes:
        {{- include "synod.volumes" $of | nindent 8 }}
{{- end }}
