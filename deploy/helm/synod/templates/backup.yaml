{{- if .Values.backup.claimName }}
{{- $of := list . "backup" }}
{{- range $job := list "backup" "restore" }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "synod.metadata" (list $ (include "synod.workloadName" (list $ (print "-" $job)))) | nindent 2 }}
spec:
  {{- if eq $job "backup" }}
  schedule: {{ quote $.Values.backup.schedule }}
  {{- else }}
  # This is only the template for "kubectl create job --from". There is no 31 February, should anyone resume it.
  schedule: "0 0 31 2 *"
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A restore that ran again would drop what was written after its first run.
      backoffLimit: {{ eq $job "backup" | ternary 3 0 }}
      template:
        metadata:
          labels:
            {{- include "synod.roleLabels" (list $ $job) | nindent 12 }}
        spec:
          {{- include "synod.podFields" $ | nindent 10 }}
          automountServiceAccountToken: false
          restartPolicy: Never
          containers:
            - name: {{ $job }}
              {{- include "synod.containerFields" (list $ (include "synod.reader" $ | fromYaml).role) | nindent 14 }}
              command: [synod, {{ $job }}, {{ if eq $job "restore" }}--yes, {{ end }}/backup/log]
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                {{- include "synod.commandEnv" $of | nindent 16 }}
              {{- include "synod.commandResources" $ | nindent 14 }}
              volumeMounts:
                - {name: backup, mountPath: /backup}
                {{- include "synod.volumeMounts" $of | nindent 16 }}
          volumes:
            - {name: backup, persistentVolumeClaim: {claimName: {{ quote $.Values.backup.claimName }}}}
            {{- include "synod.volumes" $of | nindent 12 }}
{{- end }}
{{- end }}
