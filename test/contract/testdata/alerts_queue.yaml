# Overdue tickets: promtool test rules.
rule_files: [../../../deploy/prometheus/alerts.yaml]
evaluation_interval: 1m
tests:
  - name: an urgent ticket is overdue for 20 minutes, and a low one for good
    interval: 1m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x90}
      - {series: 'ticketing_tickets_overdue{instance="n1",priority="urgent"}', values: 0+0x9 1+0x19 0+0x60}
      - {series: 'ticketing_tickets_overdue{instance="n1",priority="low"}', values: 1+0x90}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - {expr: *firing, eval_time: 20m, exp_samples: [{labels: '{alertname="TicketingUrgentTicketsOverdue"}', value: 1}]}
      - {expr: *firing, eval_time: 80m, exp_samples: [{labels: '{alertname="TicketingTicketsOverdue"}', value: 1}]}
