# What an operator should be woken for. What each alert means and what to do is in docs/reference/alerts.md, under its name; the
# unit tests are in ../tests (promtool test rules). What is summed is summed by the label "cluster", which targets need only where
# several clusters are scraped.
groups:
  - name: synod
    rules:
      - alert: SynodServiceDown
        expr: up{job="synod"} == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer its scrapes"

      - alert: SynodNoLeader
        expr: >-
          (sum by (cluster) (paxos_proposer_leader)
          or 0 * max by (cluster) (paxos_cluster_acceptors or up{job="synod"})
          or vector(0) unless on () (paxos_cluster_acceptors or up{job="synod"})) == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: No proposer leads, so nothing is decided

      - alert: SynodNoQuorum
        expr: >-
          (sum by (cluster) (paxos_acceptor_voting) or 0 * max by (cluster) (paxos_quorum_acceptors{phase="2"}))
          < max by (cluster) (paxos_quorum_acceptors{phase="2"})
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "Only {{ $value }} acceptors vote, fewer than a phase-2 quorum"

      # Also where a pod is gone, which leaves no target that could be down.
      - alert: SynodAcceptorsMissing
        expr: >-
          (sum by (cluster) (paxos_acceptor_voting) or 0 * max by (cluster) (paxos_cluster_acceptors))
          < max by (cluster) (paxos_cluster_acceptors)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Only {{ $value }} acceptors vote, fewer than are configured"

      - alert: SynodAcceptorOut
        expr: paxos_acceptor_voting == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} runs and does not vote"

      - alert: SynodAcceptorFull
        expr: rate(paxos_acceptor_refusals_total[3m]) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses new instances: it is full, or its disk is, or is slow"

      - alert: SynodSlowCommits
        expr: histogram_quantile(0.99, sum by (cluster, instance, le) (rate(paxos_acceptor_commit_seconds_bucket[3m]))) > 0.05
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} for its slowest commits (p99)"

      - alert: SynodMemberSick
        expr: paxos_member_sick == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is sick: {{ $labels.cause }}"

      # The limit is half the default leader timeout. The metric shows a pause for 70 s at most, so a single pause is no alert.
      - alert: SynodLoopPauses
        expr: paxos_loop_pause_max_seconds > 0.15
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} pauses again and again, lately for {{ $value | humanizeDuration }}"

      - alert: SynodLogOutputBlocked
        expr: paxos_logging_waiting_lines > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} log lines of {{ $labels.instance }} wait for an output that is blocked or too slow"

      - alert: SynodLogLinesDropped
        expr: increase(paxos_logging_dropped_lines_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has dropped log lines of the kind {{ $labels.kind }}"

      # The first part waits for a minute. Of a small disk more than a tenth is free when a service there stops taking anything new.
      # A busy one fills the rest within seconds, so the other parts do not wait.
      # Other Spring applications publish disk_free_bytes too, so the first part also asks for a metric of Synod.
      - alert: SynodDiskNearlyFull
        expr: >-
          min by (cluster, instance, path)
          (disk_free_bytes < disk_total_bytes / 10 and disk_free_bytes offset 1m < disk_total_bytes / 10)
          and on (cluster, instance) paxos_cluster_acceptors
          or paxos_acceptor_disk_free_bytes < 2 * paxos_acceptor_disk_free_min_bytes
          or paxos_learner_disk_free_bytes < 2 * paxos_learner_disk_free_min_bytes
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanize1024 }}B are free on the disk of {{ $labels.instance }}, which soon takes nothing new"

      # By default a log grows without a limit. So that a short burst raises no alert, the log must have taken half of its room.
      - alert: SynodDiskFillsUp
        expr: >-
          paxos_learner_disk_free_bytes < paxos_learner_log_bytes
          and predict_linear(paxos_learner_disk_free_bytes[6h], 7 * 86400) < paxos_learner_disk_free_min_bytes
          and paxos_learner_retention_bytes - paxos_learner_log_bytes > paxos_learner_disk_free_bytes - paxos_learner_disk_free_min_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The log of {{ $labels.instance }} fills the last {{ $value | humanize1024 }}B of its disk within a week"

      - alert: SynodTrimBlocked
        expr: >-
          paxos_acceptor_trim_asked_instance > paxos_acceptor_trimmed_instance
          and changes(paxos_acceptor_trimmed_instance[10m]) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} was asked to trim up to {{ $value }}, and a learner holds that up"

      # Learners are scraped at different moments. Only the sample before another learner's last is surely older than this one's.
      - alert: SynodLearnerLag
        expr: >-
          paxos_learner_gap_instances > 5000
          or max by (cluster) (paxos_learner_delivered_instance - idelta(paxos_learner_delivered_instance[5m]))
          - on (cluster) group_right paxos_learner_delivered_instance > 5000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} instances behind"

      - alert: SynodErasureIncomplete
        expr: paxos_learner_erasure_missing_members > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} waits for {{ $value }} members to finish an erasure"

      - alert: SynodLearnerStopped
        expr: paxos_learner_stopped{reason=~"below_trim|other_log|store_failed"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} delivers no more: {{ $labels.reason }}"

      - alert: SynodLearnerStoreDamaged
        expr: paxos_learner_store_damaged == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot read some of what it stored"

      - alert: SynodTooFewCopies
        expr: max by (cluster) (paxos_learner_history_missing_copies) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A range of the log lacks {{ $value }} of its copies"

      - alert: SynodHistoryLost
        expr: max by (cluster) (paxos_learner_history_lost_instances) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No member has {{ $value }} of the instances that the cluster keeps"

      # A scrub rests for at most a day, and reads 8 MiB a second. Before its first pass has ended, the start counts.
      - alert: SynodScrubOverdue
        expr: >-
          time() - (paxos_learner_scrub_end_time_seconds > 0
          or paxos_learner_scrub_end_time_seconds + process_start_time_seconds)
          > 2 * (86400 + paxos_learner_log_bytes / 8388608)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not checked its whole store for days"

      - alert: SynodLogsDiffer
        expr: paxos_learner_stopped{reason=~"hash_differs|two_values"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} stopped, since what it delivered is not what others did: {{ $labels.reason }}"

      - alert: SynodDatagramsRejected
        expr: >-
          sum by (cluster, instance, reason)
          (rate(paxos_datagrams_rejected_total{reason!~"seal|key_id|unsealed|sealed|not_tried"}[3m])) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects {{ $value | humanize }} datagrams a second: {{ $labels.reason }}"

      # Who knows the addresses and not the key, or not the key of this time: an attacker, or a node that was left out of a rotation.
      - alert: SynodForeignDatagrams
        expr: >-
          sum by (cluster, instance, reason)
          (rate(paxos_datagrams_rejected_total{reason=~"seal|key_id|unsealed|sealed|not_tried"}[3m])) > 0.2
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} gets {{ $value | humanize }} datagrams a second that its keys do not open: {{ $labels.reason }}"

      - alert: SynodProviderKeysMissing
        expr: paxos_security_jwt_keys_missing == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} accepts no JWT, because it lacks the keys of the OpenID provider"

      - alert: SynodProviderUnreachable
        expr: paxos_security_jwt_fetch_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot fetch the keys of the OpenID provider"

      - alert: SynodKeysDiffer
        expr: max by (cluster) (paxos_security_key_id) - min by (cluster) (paxos_security_key_id) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Some services seal with another key than others, for an hour; a rotation was not carried through

      - alert: SynodDatagramsDropped
        expr: rate(paxos_datagrams_dropped_total{where="receive_buffer"}[3m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The system drops {{ $value | humanize }} datagrams a second before {{ $labels.instance }} reads them"

      - alert: SynodLeaderChanges
        expr: sum by (cluster) (changes(paxos_proposer_leader[5m])) > 8
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} changes of who leads within five minutes"

      # A consumer reads from any learner that has its position, so the learner that keeps the most counts.
      - alert: SynodConsumerNearRetention
        expr: min by (cluster, consumer) (paxos_consumer_retention_used) > 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "What {{ $labels.consumer }} has not read takes {{ $value | humanizePercentage }} of the retention; at 100% it is dropped"

      # A learner that is cut off has an old view of the consumers, so at least half of the learners must agree.
      - alert: SynodConsumerStuck
        expr: avg by (cluster, consumer) (paxos_consumer_stuck) >= 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} makes no progress: its handler fails or hangs, or its owner has vanished"

      - alert: SynodConsumerParkedValues
        expr: ceil(quantile by (cluster, consumer) (0.5, paxos_consumer_parked_values)) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} has left {{ $value }} of its values unhandled"
