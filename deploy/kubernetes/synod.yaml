# Rendered from the chart in deploy/helm/synod by deploy/kubernetes/render.
---
# Source: synod/templates/network-policies.yaml
# Datagrams are sealed, and HTTP asks for tokens. These policies keep strangers from even trying, provided that the
# network plug-in enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "synod-peers"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  podSelector: {"matchLabels":{"app.kubernetes.io/part-of":"synod"}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {"matchLabels":{"app.kubernetes.io/part-of":"synod"}}
      ports:
        - {port: paxos, protocol: UDP}
        - {port: http, protocol: TCP}
  egress:
    - to:
        - podSelector: {"matchLabels":{"app.kubernetes.io/part-of":"synod"}}
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
        # A policy sees the port of the pod behind a service, and the DNS of OpenShift listens on this one.
        - {port: 5353, protocol: UDP}
        - {port: 5353, protocol: TCP}
---
# Source: synod/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "synod-applications"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  podSelector:
    matchLabels: {"app.kubernetes.io/part-of":"synod"}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [client, learner, replica]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector: {matchLabels: {synod-access: "true"}}
      ports:
        - {port: http, protocol: TCP}
---
# Source: synod/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "synod-library"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  podSelector:
    matchLabels: {"app.kubernetes.io/part-of":"synod"}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [acceptor, proposer, learner, replica]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector: {matchLabels: {synod-access: "true"}}
      ports:
        - {port: paxos, protocol: UDP}
---
# Source: synod/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "synod-monitoring"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  podSelector: {"matchLabels":{"app.kubernetes.io/part-of":"synod"}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: "monitoring"}
      ports:
        - {port: http, protocol: TCP}
---
# Source: synod/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "acceptor"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: acceptor
---
# Source: synod/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "client"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: client
---
# Source: synod/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "learner"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: learner
---
# Source: synod/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "proposer"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: proposer
---
# Source: synod/templates/configuration.yaml
# A change of these lists restarts no pod, because a running member takes the members from the log.
apiVersion: v1
kind: ConfigMap
metadata:
  name: "synod-cluster"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
data:
  PAXOS_CLUSTER_ACCEPTORS: acceptor-0.acceptor.${POD_NAMESPACE}.svc:7700,acceptor-1.acceptor.${POD_NAMESPACE}.svc:7700,acceptor-2.acceptor.${POD_NAMESPACE}.svc:7700
  PAXOS_CLUSTER_LEARNERS: learner-0.learner.${POD_NAMESPACE}.svc:7800,learner-1.learner.${POD_NAMESPACE}.svc:7800
  PAXOS_CLUSTER_PROPOSERS: proposer-0.proposer.${POD_NAMESPACE}.svc:7600,proposer-1.proposer.${POD_NAMESPACE}.svc:7600
  PAXOS_LEARNER_CLIENTSERVICES: client.${POD_NAMESPACE}.svc:8900
  PAXOS_SECURITY_TOKENSFILE: /etc/synod/http/tokens
  PAXOS_SECURITY_HTTPTOKENFILE: /etc/synod/http/cluster.token
---
# Source: synod/templates/configuration.yaml
# The cluster file for commands and for the Java library.
apiVersion: v1
kind: ConfigMap
metadata:
  name: "synod-members"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
data:
  # The chart's checks of an update and of a rollback read this.
  store-format: "3"
  cluster.properties: |
    paxos.cluster.acceptors=acceptor-0.acceptor:7700,acceptor-1.acceptor:7700,acceptor-2.acceptor:7700
    paxos.cluster.learners=learner-0.learner:7800,learner-1.learner:7800
    paxos.cluster.proposers=proposer-0.proposer:7600,proposer-1.proposer:7600
---
# Source: synod/templates/clients.yaml
apiVersion: v1
kind: Service
metadata:
  name: "client"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  selector:
    app.kubernetes.io/name: client
  ports:
    - {name: http, port: 8900, targetPort: http, protocol: TCP}
---
# Source: synod/templates/members.yaml
# Gives each pod its name, and gives it at once, because members look for each other while they start.
apiVersion: v1
kind: Service
metadata:
  name: "acceptor"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: acceptor
  ports:
    - {name: paxos, port: 7700, targetPort: paxos, protocol: UDP}
    - {name: http, port: 8700, targetPort: http, protocol: TCP}
---
# Source: synod/templates/members.yaml
# Gives each pod its name, and gives it at once, because members look for each other while they start.
apiVersion: v1
kind: Service
metadata:
  name: "learner"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: learner
  ports:
    - {name: paxos, port: 7800, targetPort: paxos, protocol: UDP}
    - {name: http, port: 8800, targetPort: http, protocol: TCP}
---
# Source: synod/templates/members.yaml
# Gives each pod its name, and gives it at once, because members look for each other while they start.
apiVersion: v1
kind: Service
metadata:
  name: "proposer"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: proposer
  ports:
    - {name: paxos, port: 7600, targetPort: paxos, protocol: UDP}
    - {name: http, port: 8600, targetPort: http, protocol: TCP}
---
# Source: synod/templates/services.yaml
# Leads applications and the console to a pod that serves the log.
apiVersion: v1
kind: Service
metadata:
  name: "synod-api"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  selector:
    app.kubernetes.io/name: learner
  ports:
    - {name: http, port: 8800, targetPort: http, protocol: TCP, appProtocol: https}
---
# Source: synod/templates/services.yaml
# Names the voting pods that are ready and not being deleted. If there is none, a stopping member waits for nothing.
apiVersion: v1
kind: Service
metadata:
  name: "synod-ready"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: acceptor
---
# Source: synod/templates/clients.yaml
# Client-services are no members, so their number may change at any time.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "client"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: client
  template:
    metadata:
      labels:
        app.kubernetes.io/name: client
        app.kubernetes.io/part-of: synod
      annotations:
        prometheus.io/path: "/actuator/prometheus"
        prometheus.io/port: "8900"
        prometheus.io/scheme: "https"
        prometheus.io/scrape: "true"
        # A service reads the members' names only when it starts, so another domain must replace the pod.
        synod/cluster-domain: "cluster.local"
    spec:
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: client
                topologyKey: kubernetes.io/hostname
              weight: 100
      containers:
        - name: client
          image: "synod-client:0.8.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: paxos, containerPort: 7900, protocol: UDP}
            - {name: http, containerPort: 8900, protocol: TCP}
          envFrom:
            - configMapRef: {name: synod-cluster}
          env:
            - {name: PAXOS_ID, value: "0"}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SERVER_PORT, value: "8900"}
            - {name: SYNOD_CLUSTER, value: /etc/synod/members/cluster.properties}
            - {name: SYNOD_TOKEN_FILE, value: /etc/synod/http/cluster.token}
            - {name: PAXOS_SECURITY_KEYFILE, value: /etc/synod/client/client.keys}
            - {name: SYNOD_CA_FILE, value: /etc/synod/tls/ca.crt}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_CERTIFICATE, value: "file:/etc/synod/tls/tls.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_PRIVATEKEY, value: "file:/etc/synod/tls/tls.key"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_RELOADONUPDATE, value: "true"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE, value: "file:/etc/synod/tls/ca.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE, value: "true"}
            - {name: SERVER_SSL_BUNDLE, value: server}
            - {name: PAXOS_SECURITY_HTTPBUNDLE, value: cluster}
          # A service first opens its stores. The conversion of an old one may take hours, and begins again after a restart.
          # A failed probe does not wait until the pod can be spared.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 43200
            terminationGracePeriodSeconds: 30
          # For a restore, a service starts again within its process, and does not answer meanwhile.
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 9
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet: {path: /actuator/health/member, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [/opt/synod/bin/before-stop, synod-ready]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/synod}
            - {name: tmp, mountPath: /tmp}
            - {name: members, mountPath: /etc/synod/members, readOnly: true}
            - {name: keys, mountPath: /etc/synod/client, readOnly: true}
            - {name: http, mountPath: /etc/synod/http, readOnly: true}
            - {name: tls, mountPath: /etc/synod/tls, readOnly: true}
      volumes:
        - {name: data, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - {name: members, configMap: {name: synod-members}}
        - {name: keys, secret: {secretName: "synod-client-keys", defaultMode: 288}}
        - {name: http, secret: {secretName: "synod-http", defaultMode: 288}}
        - {name: tls, secret: {secretName: "synod-certificate", defaultMode: 288}}
---
# Source: synod/templates/members.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "acceptor"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    synod/chart: "synod"
    synod/checksum: "0d0787b48fd6d3a7ea9a1b7d61c8c40079d9b9c4b5f8c3805d8847cf2064a2d2"
spec:
  serviceName: "acceptor"
  replicas: 3
  # No member is ready without the others, so all must start together.
  podManagementPolicy: Parallel
  # The null takes away what the API has filled in for another strategy.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels:
      app.kubernetes.io/name: acceptor
  template:
    metadata:
      labels:
        app.kubernetes.io/name: acceptor
        app.kubernetes.io/part-of: synod
      annotations:
        prometheus.io/path: "/actuator/prometheus"
        prometheus.io/port: "8700"
        prometheus.io/scheme: "https"
        prometheus.io/scrape: "true"
        # A service reads the members' names only when it starts, so another domain must replace the pod.
        synod/cluster-domain: "cluster.local"
    spec:
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # A member keeps running for as long as the cluster cannot spare it, up to this time. Otherwise it stops within seconds.
      terminationGracePeriodSeconds: 604800
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/name: acceptor
              topologyKey: kubernetes.io/hostname
      containers:
        - name: acceptor
          image: "synod-acceptor:0.8.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: paxos, containerPort: 7700, protocol: UDP}
            - {name: http, containerPort: 8700, protocol: TCP}
          envFrom:
            - configMapRef: {name: synod-cluster}
          env:
            - name: PAXOS_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SERVER_PORT, value: "8700"}
            - {name: SYNOD_CLUSTER, value: /etc/synod/members/cluster.properties}
            - {name: SYNOD_TOKEN_FILE, value: /etc/synod/operator/operator.token}
            - {name: PAXOS_SECURITY_KEYFILE, value: /etc/synod/cluster/cluster.keys}
            - {name: SYNOD_CA_FILE, value: /etc/synod/tls/ca.crt}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_CERTIFICATE, value: "file:/etc/synod/tls/tls.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_PRIVATEKEY, value: "file:/etc/synod/tls/tls.key"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_RELOADONUPDATE, value: "true"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE, value: "file:/etc/synod/tls/ca.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE, value: "true"}
            - {name: SERVER_SSL_BUNDLE, value: server}
            - {name: PAXOS_SECURITY_HTTPBUNDLE, value: cluster}
          # A service first opens its stores. The conversion of an old one may take hours, and begins again after a restart.
          # A failed probe does not wait until the pod can be spared.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 43200
            terminationGracePeriodSeconds: 30
          # For a restore, a service starts again within its process, and does not answer meanwhile.
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 9
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet: {path: /actuator/health/member, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [/opt/synod/bin/before-stop, synod-ready]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/synod}
            - {name: tmp, mountPath: /tmp}
            - {name: members, mountPath: /etc/synod/members, readOnly: true}
            - {name: keys, mountPath: /etc/synod/cluster, readOnly: true}
            - {name: http, mountPath: /etc/synod/http, readOnly: true}
            - {name: operator, mountPath: /etc/synod/operator, readOnly: true}
            - {name: tls, mountPath: /etc/synod/tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: members, configMap: {name: synod-members}}
        - {name: keys, secret: {secretName: "synod-keys", defaultMode: 288}}
        - {name: http, secret: {secretName: "synod-http", defaultMode: 288}}
        - {name: operator, secret: {secretName: "synod-operator", defaultMode: 288, optional: true}}
        - {name: tls, secret: {secretName: "synod-certificate", defaultMode: 288}}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
---
# Source: synod/templates/members.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "learner"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    synod/chart: "synod"
    synod/checksum: "bd4d123299bff886cd0a144dabbda1554564b793f014cd51e0125495b5d6fc64"
spec:
  serviceName: "learner"
  replicas: 2
  # No member is ready without the others, so all must start together.
  podManagementPolicy: Parallel
  # With a partition, a pod that is deleted during an update comes back in the new version.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels:
      app.kubernetes.io/name: learner
  template:
    metadata:
      labels:
        app.kubernetes.io/name: learner
        app.kubernetes.io/part-of: synod
      annotations:
        prometheus.io/path: "/actuator/prometheus"
        prometheus.io/port: "8800"
        prometheus.io/scheme: "https"
        prometheus.io/scrape: "true"
        # A service reads the members' names only when it starts, so another domain must replace the pod.
        synod/cluster-domain: "cluster.local"
    spec:
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # A member keeps running for as long as the cluster cannot spare it, up to this time. Otherwise it stops within seconds.
      terminationGracePeriodSeconds: 604800
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: learner
                topologyKey: kubernetes.io/hostname
              weight: 100
      containers:
        - name: learner
          image: "synod-learner:0.8.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: paxos, containerPort: 7800, protocol: UDP}
            - {name: http, containerPort: 8800, protocol: TCP}
          envFrom:
            - configMapRef: {name: synod-cluster}
          env:
            - name: PAXOS_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SERVER_PORT, value: "8800"}
            - {name: SYNOD_CLUSTER, value: /etc/synod/members/cluster.properties}
            - {name: SYNOD_TOKEN_FILE, value: /etc/synod/operator/operator.token}
            - {name: PAXOS_SECURITY_KEYFILE, value: /etc/synod/cluster/cluster.keys}
            - {name: SYNOD_CA_FILE, value: /etc/synod/tls/ca.crt}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_CERTIFICATE, value: "file:/etc/synod/tls/tls.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_PRIVATEKEY, value: "file:/etc/synod/tls/tls.key"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_RELOADONUPDATE, value: "true"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE, value: "file:/etc/synod/tls/ca.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE, value: "true"}
            - {name: SERVER_SSL_BUNDLE, value: server}
            - {name: PAXOS_SECURITY_HTTPBUNDLE, value: cluster}
          # A service first opens its stores. The conversion of an old one may take hours, and begins again after a restart.
          # A failed probe does not wait until the pod can be spared.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 43200
            terminationGracePeriodSeconds: 30
          # For a restore, a service starts again within its process, and does not answer meanwhile.
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 9
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet: {path: /actuator/health/member, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [/opt/synod/bin/before-stop, synod-ready]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/synod}
            - {name: tmp, mountPath: /tmp}
            - {name: members, mountPath: /etc/synod/members, readOnly: true}
            - {name: keys, mountPath: /etc/synod/cluster, readOnly: true}
            - {name: http, mountPath: /etc/synod/http, readOnly: true}
            - {name: operator, mountPath: /etc/synod/operator, readOnly: true}
            - {name: tls, mountPath: /etc/synod/tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: members, configMap: {name: synod-members}}
        - {name: keys, secret: {secretName: "synod-keys", defaultMode: 288}}
        - {name: http, secret: {secretName: "synod-http", defaultMode: 288}}
        - {name: operator, secret: {secretName: "synod-operator", defaultMode: 288, optional: true}}
        - {name: tls, secret: {secretName: "synod-certificate", defaultMode: 288}}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
---
# Source: synod/templates/members.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "proposer"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    synod/chart: "synod"
    synod/checksum: "26980883cde0bf92880378d37689313d251298e925b2e08c6bc519ee478e8661"
spec:
  serviceName: "proposer"
  replicas: 2
  # No member is ready without the others, so all must start together.
  podManagementPolicy: Parallel
  # With a partition, a pod that is deleted during an update comes back in the new version.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels:
      app.kubernetes.io/name: proposer
  template:
    metadata:
      labels:
        app.kubernetes.io/name: proposer
        app.kubernetes.io/part-of: synod
      annotations:
        prometheus.io/path: "/actuator/prometheus"
        prometheus.io/port: "8600"
        prometheus.io/scheme: "https"
        prometheus.io/scrape: "true"
        # A service reads the members' names only when it starts, so another domain must replace the pod.
        synod/cluster-domain: "cluster.local"
    spec:
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      automountServiceAccountToken: false
      # A member keeps running for as long as the cluster cannot spare it, up to this time. Otherwise it stops within seconds.
      terminationGracePeriodSeconds: 604800
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: proposer
                topologyKey: kubernetes.io/hostname
              weight: 100
      containers:
        - name: proposer
          image: "synod-proposer:0.8.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: paxos, containerPort: 7600, protocol: UDP}
            - {name: http, containerPort: 8600, protocol: TCP}
          envFrom:
            - configMapRef: {name: synod-cluster}
          env:
            - name: PAXOS_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: SERVER_PORT, value: "8600"}
            - {name: SYNOD_CLUSTER, value: /etc/synod/members/cluster.properties}
            - {name: SYNOD_TOKEN_FILE, value: /etc/synod/operator/operator.token}
            - {name: PAXOS_SECURITY_KEYFILE, value: /etc/synod/cluster/cluster.keys}
            - {name: SYNOD_CA_FILE, value: /etc/synod/tls/ca.crt}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_CERTIFICATE, value: "file:/etc/synod/tls/tls.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_PRIVATEKEY, value: "file:/etc/synod/tls/tls.key"}
            - {name: SPRING_SSL_BUNDLE_PEM_SERVER_RELOADONUPDATE, value: "true"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE, value: "file:/etc/synod/tls/ca.crt"}
            - {name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE, value: "true"}
            - {name: SERVER_SSL_BUNDLE, value: server}
            - {name: PAXOS_SECURITY_HTTPBUNDLE, value: cluster}
          # A service first opens its stores. The conversion of an old one may take hours, and begins again after a restart.
          # A failed probe does not wait until the pod can be spared.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 43200
            terminationGracePeriodSeconds: 30
          # For a restore, a service starts again within its process, and does not answer meanwhile.
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 4
            failureThreshold: 9
            terminationGracePeriodSeconds: 30
          readinessProbe:
            httpGet: {path: /actuator/health/member, port: http, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 4
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [/opt/synod/bin/before-stop, synod-ready]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/synod}
            - {name: tmp, mountPath: /tmp}
            - {name: members, mountPath: /etc/synod/members, readOnly: true}
            - {name: keys, mountPath: /etc/synod/cluster, readOnly: true}
            - {name: http, mountPath: /etc/synod/http, readOnly: true}
            - {name: operator, mountPath: /etc/synod/operator, readOnly: true}
            - {name: tls, mountPath: /etc/synod/tls, readOnly: true}
      volumes:
        - {name: data, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - {name: members, configMap: {name: synod-members}}
        - {name: keys, secret: {secretName: "synod-keys", defaultMode: 288}}
        - {name: http, secret: {secretName: "synod-http", defaultMode: 288}}
        - {name: operator, secret: {secretName: "synod-operator", defaultMode: 288, optional: true}}
        - {name: tls, secret: {secretName: "synod-certificate", defaultMode: 288}}
---
# Source: synod/templates/secrets.yaml
# A job makes the keys, tokens and certificates that do not exist yet. So they are in no manifest, and outlive the
# release as the volumes do.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "synod-secrets"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
---
# Source: synod/templates/secrets.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: "synod-secrets"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
    resourceNames:
      - synod-keys
      - synod-client-keys
      - synod-http
      - synod-operator
      - synod-application
      - synod-authority
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, update]
    resourceNames: ["synod-certificate"]
---
# Source: synod/templates/secrets.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: "synod-secrets"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: synod-secrets}
subjects:
  - {kind: ServiceAccount, name: synod-secrets, namespace: "synod"}
---
# Source: synod/templates/secrets.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: "synod-secrets"
  namespace: "synod"
  labels:
    app.kubernetes.io/part-of: synod
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-weight: "1"
spec:
  backoffLimit: 3
  # A job cannot be changed, so it must be gone before manifests with another image are applied.
  ttlSecondsAfterFinished: 120
  # A job whose image cannot be pulled would never finish, and so would never go.
  activeDeadlineSeconds: 900
  template:
    spec:
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: synod-secrets
      restartPolicy: Never
      containers:
        - name: secrets
          image: "synod-learner:0.8.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          command: [synod, secrets, create, "synod"]
          args: [--certificate, "synod-api,synod-api.$(POD_NAMESPACE),synod-api.$(POD_NAMESPACE).svc,synod-api.$(POD_NAMESPACE).svc.cluster.local,*.acceptor,*.acceptor.$(POD_NAMESPACE),*.acceptor.$(POD_NAMESPACE).svc,*.acceptor.$(POD_NAMESPACE).svc.cluster.local,client,client.$(POD_NAMESPACE),client.$(POD_NAMESPACE).svc,client.$(POD_NAMESPACE).svc.cluster.local,*.learner,*.learner.$(POD_NAMESPACE),*.learner.$(POD_NAMESPACE).svc,*.learner.$(POD_NAMESPACE).svc.cluster.local,*.proposer,*.proposer.$(POD_NAMESPACE),*.proposer.$(POD_NAMESPACE).svc,*.proposer.$(POD_NAMESPACE).svc.cluster.local"]
          env:
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 768Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
