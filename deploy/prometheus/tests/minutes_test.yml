# The alerts on rates also fire at Prometheus's default interval of a minute. A rule is not evaluated in the very
# millisecond of a scrape, which the odd second stands for.
rule_files:
  - ../rules/synod.yml
evaluation_interval: 61s
tests:
  - interval: 1m
    input_series:
      - {series: 'paxos_acceptor_refusals_total{instance="a"}', values: '0+1000x15'}
      - {series: 'paxos_acceptor_commit_seconds_bucket{instance="a", le="0.05"}', values: '0x15'}
      - {series: 'paxos_acceptor_commit_seconds_bucket{instance="a", le="1"}', values: '0+1000x15'}
      - {series: 'paxos_acceptor_commit_seconds_bucket{instance="a", le="+Inf"}', values: '0+1000x15'}
      - {series: 'paxos_datagrams_rejected_total{instance="a", reason="cluster"}', values: '0+1000x15'}
      - {series: 'paxos_datagrams_rejected_total{instance="a", reason="seal"}', values: '0+1000x15'}
      - {series: 'paxos_datagrams_dropped_total{instance="a", where="receive_buffer"}', values: '0+1000x15'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{instance="a", alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="SynodAcceptorFull"}', value: 1}
          - {labels: '{alertname="SynodSlowCommits"}', value: 1}
          - {labels: '{alertname="SynodDatagramsRejected"}', value: 1}
          - {labels: '{alertname="SynodForeignDatagrams"}', value: 1}
          - {labels: '{alertname="SynodDatagramsDropped"}', value: 1}
