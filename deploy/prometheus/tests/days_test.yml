# The tests that span days. At the interval of synod_test.yml they would take minutes.
rule_files:
  - ../rules/synod.yml
evaluation_interval: 30m
tests:
  # The scrubs of learners 0 and 1 are overdue. Learner 2 has a large store, 3 is new, 4 scrubs, and 5 reports no scrub.
  - interval: 30m
    input_series:
      - series: 'paxos_learner_scrub_end_time_seconds{instance="learner-0"}'
        values: '1x100'
      - series: 'paxos_learner_scrub_end_time_seconds{instance="learner-1"}'
        values: '0x100'
      - series: 'paxos_learner_scrub_end_time_seconds{instance="learner-2"}'
        values: '1x100'
      - series: 'paxos_learner_scrub_end_time_seconds{instance="learner-3"}'
        values: '0x100'
      - series: 'paxos_learner_scrub_end_time_seconds{instance="learner-4"}'
        values: '1+1800x100'
      - series: 'process_start_time_seconds{instance="learner-0"}'
        values: '90000x100'
      - series: 'process_start_time_seconds{instance="learner-1"}'
        values: '1x100'
      - series: 'process_start_time_seconds{instance="learner-3"}'
        values: '90000x100'
      - series: 'process_start_time_seconds{instance="learner-4"}'
        values: '1x100'
      - series: 'process_start_time_seconds{instance="learner-5"}'
        values: '1x100'
      - series: 'paxos_learner_log_bytes{instance="learner-0"}'
        values: '1e6x100'
      - series: 'paxos_learner_log_bytes{instance="learner-1"}'
        values: '1e6x100'
      - series: 'paxos_learner_log_bytes{instance="learner-2"}'
        values: '1e12x100'
      - series: 'paxos_learner_log_bytes{instance="learner-3"}'
        values: '1e6x100'
      - series: 'paxos_learner_log_bytes{instance="learner-4"}'
        values: '1e6x100'
      - series: 'paxos_learner_log_bytes{instance="learner-5"}'
        values: '1e6x100'
    alert_rule_test:
      - eval_time: 48h
        alertname: SynodScrubOverdue
        exp_alerts: []
      - eval_time: 49h30m
        alertname: SynodScrubOverdue
        exp_alerts:
          - exp_labels: {severity: "warning", instance: "learner-0"}
            exp_annotations: {summary: "learner-0 has not checked its whole store for days"}
          - exp_labels: {severity: "warning", instance: "learner-1"}
            exp_annotations: {summary: "learner-1 has not checked its whole store for days"}
