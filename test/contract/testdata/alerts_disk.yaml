# Disks that fill over hours: promtool test rules.
rule_files: [../../../deploy/prometheus/alerts.yaml]
evaluation_interval: 5m
tests:
  - name: a new node writes 300 MB at first
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x400}
      - {series: 'ticketing_store_free_bytes{instance="n1"}', values: 8300000000-60000000x5 8000000000+0x394}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
      - {expr: *firing, eval_time: 80m, exp_samples: []}
      - {expr: *firing, eval_time: 200m, exp_samples: []}
      - {expr: *firing, eval_time: 400m, exp_samples: []}
  - name: a disk loses 6 GB a day
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x400}
      - {series: 'ticketing_store_free_bytes{instance="n1"}', values: 9000000000-4200000x400}
    promql_expr_test:
      - {expr: *firing, eval_time: 100m, exp_samples: []}
      - {expr: *firing, eval_time: 200m, exp_samples: [{labels: '{alertname="TicketingDiskFull"}', value: 1}]}
  - name: a large disk loses 20 GB an hour
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x100}
      - {series: 'ticketing_store_free_bytes{instance="n1"}', values: 80000000000-333000000x100}
    promql_expr_test:
      - {expr: *firing, eval_time: 90m, exp_samples: [{labels: '{alertname="TicketingDiskFull"}', value: 1}]}
