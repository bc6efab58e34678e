# How many replicas run. The first install forms the cluster from all of them. Later, a change of this number only starts
# or stops pods: deploy/kubernetes/README.md says how they become members, and how they leave.
replicas: 3

# Runs acceptors, proposers, learners and client-services as pods of their own, in place of replicas. It cannot be
# changed after the first install.
separateRoles: false
# How many pods of each role run if the roles are separate.
roles:
  acceptors: 3
  proposers: 2
  learners: 2
  clients: 2

image:
  # Where the images synod-replica, synod-acceptor and so on are, such as registry.example/team. If this is empty, the
  # nodes must have the images already.
  registry: ""
  # By default the chart's version. Quote a tag such as 1.0 or 007, which YAML would read as another number.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of secrets for that registry.
  pullSecrets: []

# Properties for every service (docs/reference/configuration.md), such as paxos.learner.retention.age: 30d.
properties: {}
# More options for the JVM of every service.
javaOptions: ""

# For each service. The heap takes half of the limit, and the heap of a command in the pod up to a quarter.
resources:
  requests: {cpu: 200m, memory: 768Mi}
  limits: {memory: 1Gi}

# The volume of each replica, acceptor and learner. deploy/kubernetes/README.md says how to enlarge it later.
storage:
  size: 10Gi
  # By default the cluster's default class.
  className: ""

# With "required", no two replicas or acceptors share a node, so the cluster survives the loss of a node. "preferred"
# also runs on fewer nodes.
antiAffinity: preferred
nodeSelector: {}
tolerations: []
# Such as [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}]. A constraint without
# a labelSelector spreads the pods of each role.
topologySpreadConstraints: []
priorityClassName: ""
# For the pods of the services, and not for those of jobs.
podAnnotations: {}

# For all pods. Set each of the three ids to null if the platform assigns them, as OpenShift does. A pod reads its secrets
# and writes its volume through the group fsGroup, so it needs one.
podSecurityContext:
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001

# How long a deleted member may keep running while the cluster cannot spare it. The default is a week.
terminationGracePeriodSeconds: 604800

# With OnDelete, a replica or acceptor is updated only when you delete its pod.
updateStrategy: RollingUpdate

# The suffix of the names in the cluster's DNS.
clusterDomain: cluster.local

tls:
  # HTTP uses TLS unless this is false. While it is not set, the chart refuses to give an existing release another
  # certificate than it has. deploy/kubernetes/README.md says how a release changes between plain HTTP and TLS.
  enabled: null
  # A secret of yours with tls.crt, tls.key and ca.crt, as cert-manager writes it. By default the chart makes an authority,
  # and a certificate in the secret NAME-certificate.
  secretName: ""

# Accepts the JWTs of an OpenID provider (docs/operate/providers.md). Its other settings go into properties.
jwt:
  issuer: ""
  audience: synod
  # A list of rights for each subject.
  subjects: {}
  # Fetches the keys from the API server, for the tokens of service accounts.
  serviceAccounts: false
  # The TCP ports that the network policies open for fetching the keys.
  ports: [443, 6443, 8443]

# Leads applications outside Kubernetes to /api and /ws. The console and the metrics stay inside.
ingress:
  enabled: false
  host: ""
  # By default the cluster's default class.
  className: ""
  # A secret with the certificate for that host.
  tlsSecretName: ""
  # The namespace of the ingress controller's pods, which the network policies then admit.
  controllerNamespace: ""
  annotations: {}
  # For the service NAME-api, from which some controllers learn to call the pods by HTTPS.
  serviceAnnotations: {}

# Lets a drain take only one pod of each role at a time.
disruptionBudget:
  enabled: true

# Admits only the release's own pods, pods with the label synod-access: "true", and Prometheus.
networkPolicy:
  enabled: true
  prometheusNamespace: monitoring

monitoring:
  # These two need the Prometheus Operator.
  podMonitor: false
  alertRules: false
  # A ConfigMap with the label grafana_dashboard, by which Grafana's sidecar finds dashboards.
  dashboards: false
  # More labels for these three, such as the label by which your Prometheus selects monitors and rules.
  labels: {}

backup:
  # A PersistentVolumeClaim of yours. If it is set, a CronJob keeps a backup there.
  claimName: ""
  schedule: "17 3 * * *"

# Takes the place of the release's name in the names of all objects. Set it if this chart is a dependency of a chart that
# uses the release's name itself. It cannot be changed after the first install.
fullnameOverride: ""

# Names the workloads of separate roles "acceptor", "learner" and so on, without the release's name, as the manifests in
# deploy/kubernetes do. The namespace can then hold only one release.
shortNames: false
