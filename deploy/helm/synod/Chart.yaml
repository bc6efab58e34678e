apiVersion: v2
name: synod
description: A replicated log, ordered by Multi-Paxos
type: application
version: 0.8.0
appVersion: 0.8.0
# A pod reads its id from the label with its index, which is a stable feature from this version on.
kubeVersion: ">=1.32.0-0"
keywords: [paxos, replicated-log, event-store]
