# The configuration that all services of a cluster share. Copy it to cluster.yml and change the copy: a new version brings this file
# anew. Every property is listed in docs/reference/configuration.md. Without the file a cluster is three acceptors, two proposers and
# two learners at the usual ports of this host.

paxos:
  cluster:
    # Clusters on one network tell each other apart by it.
    name: orders
    # Where everybody is, in the order of their ids, at their UDP ports.
    acceptors: 10.0.0.1:7700,10.0.0.2:7701,10.0.0.3:7702
    proposers: 10.0.0.1:7600,10.0.0.2:7601
    learners: 10.0.0.1:7800,10.0.0.2:7801
    # Or each an acceptor, a proposer and a learner in one process:
    # replicas: 10.0.0.1:7500,10.0.0.2:7501,10.0.0.3:7502
  transport:
    # Other hosts reach this one only if it binds more than the loopback interface.
    bind-address: 0.0.0.0
  learner:
    # Where learners pass on values that applications submit to them, at their HTTP ports.
    client-services: 10.0.0.1:8900
  security:
    # Who may do what over HTTP, and what services show each other: synod token cluster submitter >> tokens
    tokens-file: /etc/synod/tokens
    http-token-file: /etc/synod/cluster.token
    http-bundle: synod

# Beyond the loopback interface, HTTP needs TLS. docs/operate/keys-and-tokens.md says how to make the files.
spring:
  ssl:
    bundle:
      pem:
        synod:
          keystore:
            certificate: file:/etc/synod/host.pem
            private-key: file:/etc/synod/host.key
          truststore:
            certificate: file:/etc/synod/ca.pem
          reload-on-update: true

server:
  address: 0.0.0.0
  ssl:
    bundle: synod
