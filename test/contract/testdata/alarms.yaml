# What nodes say in some troubles, minute by minute, and all the alarms that go off then: promtool test rules.
rule_files: [../../../deploy/prometheus/alerts.yaml]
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
  - name: one node cannot be scraped
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x30}
      - {series: 'up{job="ticketing", instance="n1"}', values: 1+0x30}
      - {series: 'up{job="ticketing", instance="n2"}', values: 1 0 1+0x5 0+0x22}
    promql_expr_test:
      - {expr: *firing, eval_time: 7m, exp_samples: []}
      - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="TicketingScrapeFails"}', value: 1}]}
  - name: a disk is almost full
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x30}
      - {series: 'ticketing_store_free_bytes{instance="n1"}', values: 1000000000+0x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="TicketingDiskFull"}', value: 1}]}
  - name: a webhook fails
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x60}
      - {series: 'ticketing_webhook_failing_seconds{instance="n1", webhook="w"}', values: 0+60x40 0+0x19}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 40m, exp_samples: [{labels: '{alertname="TicketingWebhookFails"}', value: 1}]}
      - {expr: *firing, eval_time: 50m, exp_samples: []}
  - name: a webhook loses events
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x30}
      - {series: 'ticketing_webhook_dropped_total{instance="n1", webhook="w"}', values: 3+0x10 7+0x19}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="TicketingWebhookLosesEvents"}', value: 1}]}
  - name: the mail server takes nothing
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x60}
      - {series: 'ticketing_mail_deliveries_total{instance="n1", result="sent"}', values: 9+0x60}
      - {series: 'ticketing_mail_deliveries_total{instance="n1", result="failed"}', values: 0+0x5 1 2+0x4 3+0x48}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 30m, exp_samples: [{labels: '{alertname="TicketingEmailFails"}', value: 1}]}
  - name: backups fail
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x60}
      - {series: 'ticketing_health_check_failing{instance="n1", check="backup"}', values: 0+0x5 1+0x54}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 30m, exp_samples: [{labels: '{alertname="TicketingHealthCheckFails"}', value: 1}]}
  - name: one address among many is refused
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x60}
      - {series: 'ticketing_mail_deliveries_total{instance="n1", result="sent"}', values: 0+1x60}
      - {series: 'ticketing_mail_deliveries_total{instance="n1", result="failed"}', values: 0+0x5 1+0x54}
    promql_expr_test:
      - {expr: *firing, eval_time: 30m, exp_samples: []}
