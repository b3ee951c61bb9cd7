# What nodes say in some troubles, minute by minute, and all the alarms that go off then: promtool test rules.
rule_files: [../../../examples/prometheus/alerts.yaml]
tests:
  - name: the majority is lost
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="n1"}', values: 1+0x30}
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 0+0x30}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="TicketingNoMajority"}', value: 1}]
  - name: Prometheus has the wrong token
    interval: 1m
    input_series:
      - {series: 'up{job="ticketing", instance="n1"}', values: 0+0x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: [{labels: '{alertname="TicketingUnreachable"}', value: 1}]
  - name: one node is cut off
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x30}
      - {series: 'ticketing_cluster_majority{instance="n3"}', values: 0+0x30}
      - {series: 'ticketing_cluster_nodes{alive="no", instance="n1"}', values: 1+0x30}
      - {series: 'ticketing_cluster_shards_short{instance="n1"}', values: 21+0x30}
      - {series: 'ticketing_cluster_faults{instance="n1"}', values: 1+0x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: [{labels: '{alertname="TicketingNodeAway"}', value: 1}]
  - name: a node cannot prepare the rules
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x30}
      - {series: 'ticketing_cluster_nodes{alive="no", instance="n1"}', values: 0+0x30}
      - {series: 'ticketing_cluster_faults{instance="n1"}', values: 1+0x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: [{labels: '{alertname="TicketingFaults"}', value: 1}]
