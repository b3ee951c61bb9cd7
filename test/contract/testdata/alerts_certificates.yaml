# Certificates that expire over days: promtool test rules.
rule_files: [../../../deploy/prometheus/alerts.yaml]
evaluation_interval: 6h
tests:
  - name: a six-day certificate is not renewed
    interval: 5m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x1500}
      - {series: 'ticketing_certificate_expires_seconds{instance="n1", name="a.example"}', values: 518400+0x1500}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 0m
        exp_samples: []
      - {expr: *firing, eval_time: 4d, exp_samples: []}
      - {expr: *firing, eval_time: 5d, exp_samples: [{labels: '{alertname="TicketingCertificateEnds"}', value: 1}]}
  - name: a certificate has 15 days left
    interval: 5m
    input_series:
      - {series: 'ticketing_cluster_majority{instance="n1"}', values: 1+0x600}
      - {series: 'ticketing_certificate_expires_seconds{instance="n1", name="a.example"}', values: 1296000+0x600}
    promql_expr_test:
      - {expr: *firing, eval_time: 12h, exp_samples: []}
      - {expr: *firing, eval_time: 36h, exp_samples: [{labels: '{alertname="TicketingCertificateEnds"}', value: 1}]}
