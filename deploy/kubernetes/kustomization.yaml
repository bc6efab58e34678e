# kubectl apply -k deploy/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: synod

resources:
  - namespace.yaml
  - acceptor.yaml
  - proposer.yaml
  - learner.yaml
  - client.yaml
  - network-policy.yaml

# Where your registry has the images that the Dockerfile makes.
images:
  - {name: synod-acceptor, newName: registry.example/synod-acceptor, newTag: 0.4.0}
  - {name: synod-proposer, newName: registry.example/synod-proposer, newTag: 0.4.0}
  - {name: synod-learner, newName: registry.example/synod-learner, newTag: 0.4.0}
  - {name: synod-client, newName: registry.example/synod-client, newTag: 0.4.0}

# Who belongs to the cluster. Everybody must be told the same: a change here is a change of the pods' template, too,
# since the name of a generated map carries a hash of what is in it.
configMapGenerator:
  - name: synod-cluster
    literals:
      - PAXOS_CLUSTER_ACCEPTORS=acceptor-0.acceptor:7700,acceptor-1.acceptor:7700,acceptor-2.acceptor:7700
      - PAXOS_CLUSTER_PROPOSERS=proposer-0.proposer:7600,proposer-1.proposer:7600
      - PAXOS_CLUSTER_LEARNERS=learner-0.learner:7800,learner-1.learner:7800
      # For the consoles of learners, which hand values on.
      - PAXOS_LEARNER_CLIENTSERVICES=client:8900
      # The secrets synod-keys, synod-client-keys and synod-http, which are made by hand: README.md.
      - PAXOS_SECURITY_KEYFILE=/etc/synod/cluster/cluster.keys
      - PAXOS_SECURITY_TOKENSFILE=/etc/synod/http/tokens
      - PAXOS_SECURITY_HTTPTOKENFILE=/etc/synod/http/cluster.token
