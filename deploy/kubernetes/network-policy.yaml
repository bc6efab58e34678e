# Datagrams are sealed, and HTTP asks for tokens. That strangers cannot even try is up to this policy, and a network plug-in that
# enforces it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod-peers
  labels: {app.kubernetes.io/part-of: synod}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/part-of: synod}}
  policyTypes: [Ingress, Egress]
  ingress:
    # The services among themselves, by any port that one of them listens at.
    - from:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: synod}}
      ports:
        - {port: paxos, protocol: UDP}
        - {port: http, protocol: TCP}
  egress:
    - to:
        - podSelector: {matchLabels: {app.kubernetes.io/part-of: synod}}
    # Names are resolved by what the cluster has for that.
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
---
# Applications submit and read over HTTP from pods that say so by a label.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod-applications
  labels: {app.kubernetes.io/part-of: synod}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [client, learner]}
  policyTypes: [Ingress]
  ingress:
    - from:
        # Of whatever namespace.
        - namespaceSelector: {}
          podSelector: {matchLabels: {synod-access: "true"}}
      ports:
        - {port: http, protocol: TCP}
---
# The Java library and the command line send datagrams to the members themselves. The answers belong to the same connections.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod-library
  labels: {app.kubernetes.io/part-of: synod}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [acceptor, proposer, learner]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector: {matchLabels: {synod-access: "true"}}
      ports:
        - {port: paxos, protocol: UDP}
---
# Prometheus scrapes from a namespace of its own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod-monitoring
  labels: {app.kubernetes.io/part-of: synod}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/part-of: synod}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
      ports:
        - {port: http, protocol: TCP}
