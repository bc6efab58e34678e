# Unit tests of the alert rules: promtool test rules synod_test.yml. For each alert, what makes it fire and what does not.
rule_files:
  - ../rules/synod.yml

evaluation_interval: 5s

tests:
  # A service that is gone is told after half a minute.
  - interval: 5s
    input_series:
      - series: 'up{job="synod", instance="acceptor-0"}'
        values: '1x5 0x20'
      - series: 'up{job="synod", instance="acceptor-1"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 40s
        alertname: SynodServiceDown
        exp_alerts: []
      - eval_time: 1m10s
        alertname: SynodServiceDown
        exp_alerts:
          - exp_labels: {severity: "warning", job: "synod", instance: "acceptor-0"}
            exp_annotations: {summary: "acceptor-0 does not answer its scrapes"}

  # One of two proposers leads; then none does.
  - interval: 5s
    input_series:
      - series: 'paxos_proposer_leader{instance="proposer-0"}'
        values: '1x10 0x20'
      - series: 'paxos_proposer_leader{instance="proposer-1"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 45s
        alertname: SynodNoLeader
        exp_alerts: []
      - eval_time: 1m10s
        alertname: SynodNoLeader
        exp_alerts:
          - exp_labels: {severity: "critical"}
            exp_annotations: {summary: "No proposer leads, so nothing is decided"}

  # A leader that vanishes leaves none behind.
  - interval: 5s
    input_series:
      - series: 'paxos_proposer_leader{instance="proposer-0"}'
        values: '1x10 stale'
      - series: 'up{job="synod", instance="proposer-0"}'
        values: '1x10 0x20'
    alert_rule_test:
      - eval_time: 1m30s
        alertname: SynodNoLeader
        exp_alerts:
          - exp_labels: {severity: "critical"}
            exp_annotations: {summary: "No proposer leads, so nothing is decided"}

  # Two of three acceptors are a quorum, one is not; the one that is out is named.
  - interval: 5s
    input_series:
      - series: 'paxos_acceptor_voting{instance="acceptor-0"}'
        values: '1x60'
      - series: 'paxos_acceptor_voting{instance="acceptor-1"}'
        values: '1x10 0x60'
      - series: 'paxos_acceptor_voting{instance="acceptor-2"}'
        values: '1x20 stale'
      - series: 'paxos_quorum_acceptors{instance="acceptor-0", phase="1"}'
        values: '2x60'
      - series: 'paxos_quorum_acceptors{instance="acceptor-0", phase="2"}'
        values: '2x60'
    alert_rule_test:
      - eval_time: 1m35s
        alertname: SynodNoQuorum
        exp_alerts: []
      - eval_time: 2m10s
        alertname: SynodNoQuorum
        exp_alerts:
          - exp_labels: {severity: "critical"}
            exp_annotations: {summary: "Only 1 acceptors vote, fewer than a phase-2 quorum"}
      - eval_time: 1m45s
        alertname: SynodAcceptorOut
        exp_alerts: []
      - eval_time: 2m10s
        alertname: SynodAcceptorOut
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "acceptor-1"}
            exp_annotations: {summary: "acceptor-1 runs and does not vote"}

  # An acceptor's pod that is gone: nothing of it is scraped, and nothing says that it is down.
  - interval: 5s
    input_series:
      - series: 'paxos_acceptor_voting{instance="acceptor-0"}'
        values: '1x60'
      - series: 'paxos_acceptor_voting{instance="acceptor-1"}'
        values: '1x60'
      - series: 'paxos_acceptor_voting{instance="acceptor-2"}'
        values: '1x10 stale'
      - series: 'paxos_cluster_acceptors{instance="acceptor-0"}'
        values: '3x60'
    alert_rule_test:
      - eval_time: 50s
        alertname: SynodAcceptorsMissing
        exp_alerts: []
      - eval_time: 2m10s
        alertname: SynodAcceptorsMissing
        exp_alerts:
          - exp_labels: {severity: "warning"}
            exp_annotations: {summary: "Only 2 acceptors vote, fewer than are configured"}

  # Two clusters: "east" is well and has more of everything than "west", which has no leader, one acceptor of three, and a late learner.
  - interval: 5s
    input_series:
      - series: 'paxos_proposer_leader{cluster="east", instance="proposer-0"}'
        values: '1x60'
      - series: 'paxos_proposer_leader{cluster="west", instance="proposer-0"}'
        values: '0x60'
      - series: 'paxos_acceptor_voting{cluster="east", instance="acceptor-0"}'
        values: '1x60'
      - series: 'paxos_acceptor_voting{cluster="east", instance="acceptor-1"}'
        values: '1x60'
      - series: 'paxos_acceptor_voting{cluster="east", instance="acceptor-2"}'
        values: '1x60'
      - series: 'paxos_acceptor_voting{cluster="west", instance="acceptor-0"}'
        values: '1x60'
      - series: 'paxos_cluster_acceptors{cluster="east", instance="acceptor-0"}'
        values: '3x60'
      - series: 'paxos_cluster_acceptors{cluster="west", instance="acceptor-0"}'
        values: '3x60'
      - series: 'paxos_quorum_acceptors{cluster="east", instance="acceptor-0", phase="2"}'
        values: '2x60'
      - series: 'paxos_quorum_acceptors{cluster="west", instance="acceptor-0", phase="2"}'
        values: '2x60'
      - series: 'paxos_learner_delivered_instance{cluster="east", instance="learner-0"}'
        values: '1000000x60'
      - series: 'paxos_learner_delivered_instance{cluster="west", instance="learner-0"}'
        values: '9000x60'
      - series: 'paxos_learner_delivered_instance{cluster="west", instance="learner-1"}'
        values: '1000x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: SynodNoLeader
        exp_alerts:
          - exp_labels: {severity: "critical", cluster: "west"}
            exp_annotations: {summary: "No proposer leads, so nothing is decided"}
      - eval_time: 2m
        alertname: SynodNoQuorum
        exp_alerts:
          - exp_labels: {severity: "critical", cluster: "west"}
            exp_annotations: {summary: "Only 1 acceptors vote, fewer than a phase-2 quorum"}
      - eval_time: 2m
        alertname: SynodAcceptorsMissing
        exp_alerts:
          - exp_labels: {severity: "warning", cluster: "west"}
            exp_annotations: {summary: "Only 1 acceptors vote, fewer than are configured"}
      - eval_time: 2m
        alertname: SynodLearnerLag
        exp_alerts:
          - exp_labels: {severity: "warning", cluster: "west", instance: "learner-1"}
            exp_annotations: {summary: "learner-1 is 8000 instances behind"}

  # Its only proposer is gone without a trace.
  - interval: 5s
    input_series:
      - series: 'paxos_proposer_leader{cluster="west", instance="proposer-0"}'
        values: '1x10 stale'
      - series: 'paxos_cluster_acceptors{cluster="west", instance="acceptor-0"}'
        values: '3x60'
    alert_rule_test:
      - eval_time: 45s
        alertname: SynodNoLeader
        exp_alerts: []
      - eval_time: 2m
        alertname: SynodNoLeader
        exp_alerts:
          - exp_labels: {severity: "critical", cluster: "west"}
            exp_annotations: {summary: "No proposer leads, so nothing is decided"}

  # Nothing is scraped at all.
  - interval: 5s
    input_series:
      - series: 'process_uptime_seconds{job="other"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: SynodNoLeader
        exp_alerts:
          - exp_labels: {severity: "critical"}
            exp_annotations: {summary: "No proposer leads, so nothing is decided"}

  # An acceptor that refuses for lack of room.
  - interval: 5s
    input_series:
      - series: 'paxos_acceptor_refusals_total{instance="acceptor-0"}'
        values: '0x12 0+10x30'
      - series: 'paxos_acceptor_refusals_total{instance="acceptor-1"}'
        values: '7x42'
    alert_rule_test:
      - eval_time: 1m
        alertname: SynodAcceptorFull
        exp_alerts: []
      - eval_time: 2m30s
        alertname: SynodAcceptorFull
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "acceptor-0"}
            exp_annotations: {summary: "acceptor-0 refuses new instances: it is full, or its disk is, or is slow"}

  # One commit in ten takes up to a tenth of a second at acceptor-1; those of acceptor-0 take a millisecond.
  - interval: 5s
    input_series:
      - series: 'paxos_acceptor_commit_seconds_bucket{instance="acceptor-0", le="0.001"}'
        values: '0+100x60'
      - series: 'paxos_acceptor_commit_seconds_bucket{instance="acceptor-0", le="+Inf"}'
        values: '0+100x60'
      - series: 'paxos_acceptor_commit_seconds_bucket{instance="acceptor-1", le="0.001"}'
        values: '0+90x60'
      - series: 'paxos_acceptor_commit_seconds_bucket{instance="acceptor-1", le="0.1"}'
        values: '0+100x60'
      - series: 'paxos_acceptor_commit_seconds_bucket{instance="acceptor-1", le="+Inf"}'
        values: '0+100x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: SynodSlowCommits
        exp_alerts: []
      - eval_time: 4m
        alertname: SynodSlowCommits
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "acceptor-1"}
            exp_annotations: {summary: "acceptor-1 takes 90.1ms for its slowest commits (p99)"}

  # A disk with a twentieth free, and one with half.
  - interval: 5s
    input_series:
      - series: 'paxos_cluster_acceptors{instance="acceptor-0"}'
        values: '3x30'
      - series: 'paxos_cluster_acceptors{instance="acceptor-1"}'
        values: '3x30'
      - series: 'disk_free_bytes{instance="acceptor-0", path="/var/lib/synod"}'
        values: '5x30'
      - series: 'disk_total_bytes{instance="acceptor-0", path="/var/lib/synod"}'
        values: '100x30'
      - series: 'disk_free_bytes{instance="acceptor-1", path="/var/lib/synod"}'
        values: '50x30'
      - series: 'disk_total_bytes{instance="acceptor-1", path="/var/lib/synod"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 30s
        alertname: SynodDiskNearlyFull
        exp_alerts: []
      - eval_time: 1m30s
        alertname: SynodDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "acceptor-0", path: "/var/lib/synod"}
            exp_annotations: {summary: "5B are free on the disk of acceptor-0, which soon takes nothing new"}

  # A full disk is named with its cluster, and that of another application raises no alert.
  - interval: 5s
    input_series:
      - series: 'paxos_cluster_acceptors{cluster="east", instance="acceptor-0"}'
        values: '3x30'
      - series: 'disk_free_bytes{cluster="east", instance="acceptor-0"}'
        values: '5x30'
      - series: 'disk_total_bytes{cluster="east", instance="acceptor-0"}'
        values: '100x30'
      - series: 'disk_free_bytes{instance="shop"}'
        values: '5x30'
      - series: 'disk_total_bytes{instance="shop"}'
        values: '100x30'
    alert_rule_test:
      - eval_time: 1m30s
        alertname: SynodDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: "critical", cluster: "east", instance: "acceptor-0"}
            exp_annotations: {summary: "5B are free on the disk of acceptor-0, which soon takes nothing new"}

  # Disks of 2 GiB: a learner's fills up, and has more than a tenth free when the learner would pause; an acceptor's does not.
  - interval: 5s
    input_series:
      - series: 'paxos_learner_disk_free_bytes{instance="learner-0"}'
        values: '1073741824-53687091x16'
      - series: 'paxos_learner_disk_free_min_bytes{instance="learner-0"}'
        values: '268435456x16'
      - series: 'paxos_acceptor_disk_free_bytes{instance="acceptor-0"}'
        values: '1073741824x16'
      - series: 'paxos_acceptor_disk_free_min_bytes{instance="acceptor-0"}'
        values: '268435456x16'
    alert_rule_test:
      - eval_time: 45s
        alertname: SynodDiskNearlyFull
        exp_alerts: []
      - eval_time: 55s
        alertname: SynodDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "learner-0"}
            exp_annotations: {summary: "460.8MiB are free on the disk of learner-0, which soon takes nothing new"}

  # Two logs grow by 1 GiB an hour, with 100 GiB of room. Retention ends the growth of the second at 70 GiB.
  - interval: 5m
    input_series:
      - series: 'paxos_learner_disk_free_bytes{instance="learner-0"}'
        values: '55834574848-89478485x60'
      - series: 'paxos_learner_disk_free_min_bytes{instance="learner-0"}'
        values: '268435456x60'
      - series: 'paxos_learner_log_bytes{instance="learner-0"}'
        values: '51539607552+89478485x60'
      - series: 'paxos_learner_retention_bytes{instance="learner-0"}'
        values: '9223372036854775807x60'
      - series: 'paxos_learner_disk_free_bytes{instance="learner-1"}'
        values: '55834574848-89478485x60'
      - series: 'paxos_learner_disk_free_min_bytes{instance="learner-1"}'
        values: '268435456x60'
      - series: 'paxos_learner_log_bytes{instance="learner-1"}'
        values: '51539607552+89478485x60'
      - series: 'paxos_learner_retention_bytes{instance="learner-1"}'
        values: '75161927680x60'
    alert_rule_test:
      - eval_time: 1h
        alertname: SynodDiskFillsUp
        exp_alerts: []
      - eval_time: 4h
        alertname: SynodDiskFillsUp
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "learner-0"}
            exp_annotations: {summary: "The log of learner-0 fills the last 48GiB of its disk within a week"}

  # A trim that was asked for and does not come; one that lags behind and comes is none.
  - interval: 30s
    input_series:
      - series: 'paxos_acceptor_trim_asked_instance{instance="acceptor-0"}'
        values: '100000x40'
      - series: 'paxos_acceptor_trimmed_instance{instance="acceptor-0"}'
        values: '50000x40'
      - series: 'paxos_acceptor_trim_asked_instance{instance="acceptor-1"}'
        values: '100000+10000x40'
      - series: 'paxos_acceptor_trimmed_instance{instance="acceptor-1"}'
        values: '50000+10000x40'
    alert_rule_test:
      - eval_time: 4m
        alertname: SynodTrimBlocked
        exp_alerts: []
      - eval_time: 20m
        alertname: SynodTrimBlocked
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "acceptor-0"}
            exp_annotations: {summary: "acceptor-0 was asked to trim up to 100000, and a learner holds that up"}

  # A learner that knows of its gap, and one that gets nothing.
  - interval: 5s
    input_series:
      - series: 'paxos_learner_gap_instances{instance="learner-0"}'
        values: '0x30'
      - series: 'paxos_learner_gap_instances{instance="learner-1"}'
        values: '6000x30'
      - series: 'paxos_learner_gap_instances{instance="learner-2"}'
        values: '0x30'
      - series: 'paxos_learner_delivered_instance{instance="learner-0"}'
        values: '10000x30'
      - series: 'paxos_learner_delivered_instance{instance="learner-1"}'
        values: '9000x30'
      - series: 'paxos_learner_delivered_instance{instance="learner-2"}'
        values: '1000x30'
    alert_rule_test:
      - eval_time: 30s
        alertname: SynodLearnerLag
        exp_alerts: []
      - eval_time: 1m30s
        alertname: SynodLearnerLag
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "learner-1"}
            exp_annotations: {summary: "learner-1 is 6000 instances behind"}
          - exp_labels: {severity: "warning", instance: "learner-2"}
            exp_annotations: {summary: "learner-2 is 9000 instances behind"}

  # Learners 0 and 1 are in step, and scraped each minute, 30 s apart. Learner 2 stands still.
  - interval: 30s
    input_series:
      - series: 'paxos_learner_delivered_instance{instance="learner-0"}'
        values: '0 _ 20000 _ 40000 _ 60000 _ 80000'
      - series: 'paxos_learner_delivered_instance{instance="learner-1"}'
        values: '_ 10000 _ 30000 _ 50000 _ 70000 _'
      - series: 'paxos_learner_delivered_instance{instance="learner-2"}'
        values: '0 _ 0 _ 0 _ 0 _ 0'
    promql_expr_test:
      - expr: count by (instance) (count_over_time(ALERTS{alertname="SynodLearnerLag", alertstate="pending"}[5m]))
        eval_time: 4m
        exp_samples:
          - {labels: '{instance="learner-2"}', value: 1}
    alert_rule_test:
      - eval_time: 4m
        alertname: SynodLearnerLag
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "learner-2"}
            exp_annotations: {summary: "learner-2 is 60000 instances behind"}

  # All services of one cluster are down, while another cluster works.
  - interval: 5s
    input_series:
      - series: 'up{job="synod", cluster="east", instance="replica-0"}'
        values: '0x10'
      - series: 'paxos_cluster_acceptors{cluster="west", instance="replica-0"}'
        values: '1x10'
      - series: 'paxos_proposer_leader{cluster="west", instance="replica-0"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 30s
        alertname: SynodNoLeader
        exp_alerts:
          - exp_labels: {severity: "critical", cluster: "east"}
            exp_annotations: {summary: "No proposer leads, so nothing is decided"}

  # An erasure that stays incomplete, and one that completes.
  - interval: 1m
    input_series:
      - series: 'paxos_learner_erasure_missing_members{instance="learner-0"}'
        values: '2x70'
      - series: 'paxos_learner_erasure_missing_members{instance="learner-1"}'
        values: '2x10 0x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: SynodErasureIncomplete
        exp_alerts: []
      - eval_time: 65m
        alertname: SynodErasureIncomplete
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "learner-0"}
            exp_annotations: {summary: "learner-0 waits for 2 members to finish an erasure"}

  # A learner whose store is damaged.
  - interval: 5s
    input_series:
      - series: 'paxos_learner_store_damaged{instance="learner-0"}'
        values: '0x3 1x9'
      - series: 'paxos_learner_store_damaged{instance="learner-1"}'
        values: '0x12'
    alert_rule_test:
      - eval_time: 10s
        alertname: SynodLearnerStoreDamaged
        exp_alerts: []
      - eval_time: 30s
        alertname: SynodLearnerStoreDamaged
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "learner-0"}
            exp_annotations: {summary: "learner-0 cannot read some of what it stored"}

  # A copy is healed within minutes. Later one stays missing, and then a range is lost.
  - interval: 1m
    input_series:
      - series: 'paxos_learner_history_missing_copies{instance="learner-0"}'
        values: '1x9 0 1x30'
      - series: 'paxos_learner_history_missing_copies{instance="learner-1"}'
        values: '0x41'
      - series: 'paxos_learner_history_lost_instances{instance="learner-0"}'
        values: '0x34 6x6'
    alert_rule_test:
      - eval_time: 20m
        alertname: SynodTooFewCopies
        exp_alerts: []
      - eval_time: 30m
        alertname: SynodTooFewCopies
        exp_alerts:
          - exp_labels: {severity: "warning"}
            exp_annotations: {summary: "A range of the log lacks 1 of its copies"}
      - eval_time: 30m
        alertname: SynodHistoryLost
        exp_alerts: []
      - eval_time: 37m
        alertname: SynodHistoryLost
        exp_alerts:
          - exp_labels: {severity: "critical"}
            exp_annotations: {summary: "No member has 6 of the instances that the cluster keeps"}

  # Learners that stopped, for one reason or another.
  - interval: 5s
    input_series:
      - series: 'paxos_learner_stopped{instance="learner-0", reason="below_trim"}'
        values: '0x3 1x9'
      - series: 'paxos_learner_stopped{instance="learner-1", reason="hash_differs"}'
        values: '0x3 1x9'
      - series: 'paxos_learner_stopped{instance="learner-1", reason="below_trim"}'
        values: '0x12'
    alert_rule_test:
      - eval_time: 10s
        alertname: SynodLearnerStopped
        exp_alerts: []
      - eval_time: 10s
        alertname: SynodLogsDiffer
        exp_alerts: []
      - eval_time: 30s
        alertname: SynodLearnerStopped
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "learner-0", reason: "below_trim"}
            exp_annotations: {summary: "learner-0 delivers no more: below_trim"}
      - eval_time: 30s
        alertname: SynodLogsDiffer
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "learner-1", reason: "hash_differs"}
            exp_annotations: {summary: "learner-1 stopped, since what it delivered is not what others did: hash_differs"}

  # Ten foreign datagrams a second, and one that came by once.
  - interval: 5s
    input_series:
      - series: 'paxos_datagrams_rejected_total{instance="acceptor-0", reason="cluster"}'
        values: '0+50x40'
      - series: 'paxos_datagrams_rejected_total{instance="acceptor-1", reason="cluster"}'
        values: '0x5 1x35'
    alert_rule_test:
      - eval_time: 50s
        alertname: SynodDatagramsRejected
        exp_alerts: []
      - eval_time: 3m10s
        alertname: SynodDatagramsRejected
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "acceptor-0", reason: "cluster"}
            exp_annotations: {summary: "acceptor-0 rejects 10 datagrams a second: cluster"}

  # One datagram a second that no key opens; and one that came by once.
  - interval: 5s
    input_series:
      - series: 'paxos_datagrams_rejected_total{instance="acceptor-0", reason="unsealed"}'
        values: '0+5x40'
      - series: 'paxos_datagrams_rejected_total{instance="acceptor-1", reason="seal"}'
        values: '0x5 1x35'
      - series: 'paxos_datagrams_rejected_total{instance="acceptor-2", reason="cluster"}'
        values: '0+50x40'
    alert_rule_test:
      - eval_time: 20s
        alertname: SynodForeignDatagrams
        exp_alerts: []
      - eval_time: 3m10s
        alertname: SynodForeignDatagrams
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "acceptor-0", reason: "unsealed"}
            exp_annotations: {summary: "acceptor-0 gets 1 datagrams a second that its keys do not open: unsealed"}
      - eval_time: 3m10s
        alertname: SynodDatagramsRejected
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "acceptor-2", reason: "cluster"}
            exp_annotations: {summary: "acceptor-2 rejects 10 datagrams a second: cluster"}

  - interval: 1m
    input_series:
      - series: 'paxos_security_jwt_keys_missing{instance="replica-0"}'
        values: '1x10 0x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: SynodProviderKeysMissing
        exp_alerts:
          - exp_labels: {severity: "critical", instance: "replica-0"}
            exp_annotations: {summary: "replica-0 accepts no JWT, because it lacks the keys of the OpenID provider"}
      - eval_time: 20m
        alertname: SynodProviderKeysMissing
        exp_alerts: []

  - interval: 1m
    input_series:
      - series: 'paxos_security_jwt_fetch_failing{instance="replica-0"}'
        values: '1x10 0x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: SynodProviderUnreachable
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "replica-0"}
            exp_annotations: {summary: "replica-0 cannot fetch the keys of the OpenID provider"}
      - eval_time: 20m
        alertname: SynodProviderUnreachable
        exp_alerts: []

  # Two clusters, each with a key of its own.
  - interval: 1m
    input_series:
      - series: 'paxos_security_key_id{cluster="east", instance="acceptor-0"}'
        values: '1x140'
      - series: 'paxos_security_key_id{cluster="west", instance="acceptor-0"}'
        values: '2x140'
    alert_rule_test:
      - eval_time: 2h10m
        alertname: SynodKeysDiffer
        exp_alerts: []

  # A rotation that takes a quarter of an hour, and later one that leaves out an acceptor.
  - interval: 1m
    input_series:
      - series: 'paxos_security_key_id{instance="acceptor-0"}'
        values: '1x10 2x50 3x80'
      - series: 'paxos_security_key_id{instance="acceptor-1"}'
        values: '1x25 2x115'
    alert_rule_test:
      - eval_time: 26m
        alertname: SynodKeysDiffer
        exp_alerts: []
      - eval_time: 60m
        alertname: SynodKeysDiffer
        exp_alerts: []
      - eval_time: 2h10m
        alertname: SynodKeysDiffer
        exp_alerts:
          - exp_labels: {severity: "warning"}
            exp_annotations: {summary: "Some services seal with another key than others, for an hour; a rotation was not carried through"}

  # A receive buffer that overflows; names that are not resolved are another matter.
  - interval: 5s
    input_series:
      - series: 'paxos_datagrams_dropped_total{instance="acceptor-0", where="receive_buffer"}'
        values: '0+10x40'
      - series: 'paxos_datagrams_dropped_total{instance="acceptor-0", where="unresolved"}'
        values: '0+10x40'
    alert_rule_test:
      - eval_time: 50s
        alertname: SynodDatagramsDropped
        exp_alerts: []
      - eval_time: 3m10s
        alertname: SynodDatagramsDropped
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "acceptor-0", where: "receive_buffer"}
            exp_annotations: {summary: "The system drops 2 datagrams a second before acceptor-0 reads them"}

  # A sickness that lasts; one that passes is no alert.
  - interval: 5s
    input_series:
      - series: 'paxos_member_sick{instance="replica-0",cause="disk"}'
        values: '1x10'
      - series: 'paxos_member_sick{instance="replica-1",cause="lag"}'
        values: '0x5 1x3 0'
    alert_rule_test:
      - eval_time: 25s
        alertname: SynodMemberSick
        exp_alerts: []
      - eval_time: 40s
        alertname: SynodMemberSick
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "replica-0", cause: "disk"}
            exp_annotations: {summary: "replica-0 is sick: disk"}

  # Long pauses that recur; a single long pause and short pauses are no alert.
  - interval: 5s
    input_series:
      - series: 'paxos_loop_pause_max_seconds{instance="replica-0"}'
        values: '0.2x40'
      - series: 'paxos_loop_pause_max_seconds{instance="replica-1"}'
        values: '0.01x14 2x14 0.01x10'
      - series: 'paxos_loop_pause_max_seconds{instance="replica-2"}'
        values: '0.1x40'
    alert_rule_test:
      - eval_time: 1m50s
        alertname: SynodLoopPauses
        exp_alerts: []
      - eval_time: 2m20s
        alertname: SynodLoopPauses
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "replica-0"}
            exp_annotations: {summary: "replica-0 pauses again and again, lately for 200ms"}

  # One failover is none to speak of; two proposers that take turns are.
  - interval: 5s
    input_series:
      - series: 'paxos_proposer_leader{instance="proposer-0"}'
        values: '1x10 0x49 1 0 1 0 1 0 1x10'
      - series: 'paxos_proposer_leader{instance="proposer-1"}'
        values: '0x10 1x49 0 1 0 1 0 1 0x10'
    alert_rule_test:
      - eval_time: 4m
        alertname: SynodLeaderChanges
        exp_alerts: []
      - eval_time: 5m20s
        alertname: SynodLeaderChanges
        exp_alerts:
          - exp_labels: {severity: "warning"}
            exp_annotations: {summary: "10 changes of who leads within five minutes"}

  # A consumer is safe while one learner keeps enough.
  - interval: 1m
    input_series:
      - series: 'paxos_consumer_retention_used{instance="learner-0", consumer="billing"}'
        values: '0.9x10'
      - series: 'paxos_consumer_retention_used{instance="learner-1", consumer="billing"}'
        values: '0.3x4 0.6x5'
    alert_rule_test:
      - eval_time: 4m
        alertname: SynodConsumerNearRetention
        exp_alerts: []
      - eval_time: 8m
        alertname: SynodConsumerNearRetention
        exp_alerts:
          - exp_labels: {severity: "warning", consumer: "billing"}
            exp_annotations: {summary: "What billing has not read takes 60% of the retention; at 100% it is dropped"}

  # One learner with an old view neither raises an alert nor hides one, and a short failure raises none.
  - interval: 1m
    input_series:
      - series: 'paxos_consumer_stuck{instance="learner-0", consumer="billing"}'
        values: '1x10'
      - series: 'paxos_consumer_stuck{instance="learner-1", consumer="billing"}'
        values: '0x4 1x5'
      - series: 'paxos_consumer_stuck{instance="learner-2", consumer="billing"}'
        values: '0x10'
      - series: 'paxos_consumer_parked_values{instance="learner-0", consumer="billing"}'
        values: '3x10'
      - series: 'paxos_consumer_parked_values{instance="learner-1", consumer="billing"}'
        values: '0x4 3x5'
      - series: 'paxos_consumer_parked_values{instance="learner-2", consumer="billing"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: SynodConsumerStuck
        exp_alerts: []
      - eval_time: 8m
        alertname: SynodConsumerStuck
        exp_alerts:
          - exp_labels: {severity: "warning", consumer: "billing"}
            exp_annotations: {summary: "billing makes no progress: its handler fails or hangs, or its owner has vanished"}
      - eval_time: 4m
        alertname: SynodConsumerParkedValues
        exp_alerts: []
      - eval_time: 8m
        alertname: SynodConsumerParkedValues
        exp_alerts:
          - exp_labels: {severity: "warning", consumer: "billing"}
            exp_annotations: {summary: "billing has left 3 of its values unhandled"}

  # A line that waits during one scrape raises no alert, and a blocked output raises one before any line is dropped.
  - interval: 1m
    input_series:
      - series: 'paxos_logging_waiting_lines{instance="replica-0"}'
        values: '0 3 0 0 40x4 4096x4'
      - series: 'paxos_logging_dropped_lines_total{instance="replica-0", kind="audit"}'
        values: '0x9 5x3'
    alert_rule_test:
      - eval_time: 3m
        alertname: SynodLogOutputBlocked
        exp_alerts: []
      - eval_time: 7m
        alertname: SynodLogOutputBlocked
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "replica-0"}
            exp_annotations: {summary: "40 log lines of replica-0 wait for an output that is blocked or too slow"}
      - eval_time: 7m
        alertname: SynodLogLinesDropped
        exp_alerts: []
      - eval_time: 12m
        alertname: SynodLogLinesDropped
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "replica-0", kind: "audit"}
            exp_annotations: {summary: "replica-0 has dropped log lines of the kind audit"}
