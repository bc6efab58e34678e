{{- range omit (include "synod.roles" . | fromYaml) "client" }}
{{- $of := list $ .role }}
---
# Gives each pod its name, and gives it at once, because members look for each other while they start.
apiVersion: v1
kind: Service
metadata:
  {{- include "synod.metadata" (list $ .name) | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "synod.selector" $of | nindent 4 }}
  ports:
    - {name: paxos, port: {{ .udp }}, targetPort: paxos, protocol: UDP}
    - {name: http, port: {{ .http }}, targetPort: http, protocol: TCP}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "synod.metadata" (list $ .name) | nindent 2 }}
  annotations:
    synod/chart: {{ quote $.Chart.Name }}
    synod/checksum: {{ include "synod.checksum" (list $ .) | quote }}
spec:
  serviceName: {{ quote .name }}
  replicas: {{ .count }}
  # No member is ready without the others, so all must start together.
  podManagementPolicy: Parallel
  {{- if and (eq $.Values.updateStrategy "OnDelete") (has .role (list "replica" "acceptor")) }}
  # The null takes away what the API has filled in for another strategy.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else }}
  # With a partition, a pod that is deleted during an update comes back in the new version.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  {{- end }}
  selector:
    matchLabels:
      {{- include "synod.selector" $of | nindent 6 }}
  template:
    {{- include "synod.podTemplate" (list $ .) | nindent 4 }}
  {{- if ne .role "proposer" }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: {requests: {storage: {{ $.Values.storage.size }}}}
  {{- end }}
{{- end }}
