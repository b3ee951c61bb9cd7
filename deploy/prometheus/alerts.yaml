# Alerting rules for ticketing. List this file under rule_files in prometheus.yml, and scrape the admin address of
# every node. Cluster-wide metrics come from one node at a time: the leader of the control service.
groups:
  - name: ticketing
    rules:
      - alert: TicketingUnreachable
        expr: absent(ticketing_cluster_majority)
        for: 1m
        labels: {severity: page}
        annotations: {summary: "No node is reporting metrics: all nodes are down or starting, or Prometheus cannot scrape them"}
      - alert: TicketingScrapeFails
        expr: up{job="ticketing"} == 0 and on () ticketing_cluster_majority
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "Prometheus cannot scrape {{ $labels.instance }}, so its disk is not monitored"}
      - alert: TicketingNoMajority
        expr: max(ticketing_cluster_majority) == 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The cluster has lost quorum: writes fail until a majority of the nodes is back"}
      - alert: TicketingShardsWithoutLeader
        expr: max(ticketing_cluster_shards_leaderless) > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "{{ $value }} shards have no leader and cannot accept writes"}
      - alert: TicketingNodeAway
        expr: max(ticketing_cluster_nodes{alive="no"}) > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "{{ $value }} nodes are unreachable: another failure may cause loss of quorum"}
      - alert: TicketingClockWrong
        expr: abs(ticketing_cluster_clock_ahead_seconds) > 2
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The clock on {{ $labels.node }} is {{ $value }} s ahead of the other nodes"}
      - alert: TicketingDiskHangs
        expr: ticketing_cluster_disk_hangs > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The disk on {{ $labels.node }} is not responding: other nodes have taken over as leaders"}
      - alert: TicketingDiskFull
        # The offset terms require enough history, so that a new node's first writes are not extrapolated.
        expr: |
          ticketing_store_free_bytes < 2e9
          or (ticketing_store_free_bytes < 10e9 and ticketing_store_free_bytes offset 3h
            and predict_linear(ticketing_store_free_bytes[6h], 2 * 86400) < 0)
          or (ticketing_store_free_bytes offset 1h and predict_linear(ticketing_store_free_bytes[1h], 4 * 3600) < 0)
        for: 15m
        labels: {severity: page}
        annotations: {summary: "The disk on {{ $labels.instance }} is full, or will be within two days"}
      - alert: TicketingCertificateEnds
        # A short-lived certificate never has more than seven days left, so it alerts only in its last 36 hours.
        expr: |
          ticketing_peer_certificate_expires_seconds - time() < 14 * 86400
          or ticketing_certificate_expires_seconds - time() < 36 * 3600
          or (ticketing_certificate_expires_seconds - time() < 14 * 86400
            and max_over_time((ticketing_certificate_expires_seconds - time())[8d:15m]) > 7 * 86400)
        labels: {severity: ticket}
        annotations: {summary: "A certificate on {{ $labels.instance }} expires soon and has not been renewed"}
      - alert: TicketingEventsParked
        expr: ticketing_shard_parked_events > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The {{ $labels.service }} service has {{ $value }} dead letters: run ticketing cluster letters"}
      - alert: TicketingEventsLate
        expr: ticketing_shard_lag_seconds > 300
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "A consumer of events from the {{ $labels.service }} service is {{ $value }} s behind"}
      - alert: TicketingModerationLags
        expr: ticketing_backlog_lag_seconds > 10
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "Content posted on {{ $labels.instance }} has been waiting {{ $value }} s for moderation"}
      - alert: TicketingPostingRefused
        expr: rate(ticketing_backlog_refused_total[2m]) > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} is refusing new content because moderation cannot keep up"}
      - alert: TicketingUrgentTicketsOverdue
        expr: max(ticketing_tickets_overdue{priority="urgent"}) > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "Urgent tickets are overdue ({{ $value }}): open /queue?urgent=1"}
      - alert: TicketingTicketsOverdue
        expr: sum(max by (priority) (ticketing_tickets_overdue{priority!="urgent"})) > 0
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "Tickets of normal or low priority are overdue ({{ $value }}): open /queue"}
      - alert: TicketingWebhookFails
        expr: max by (webhook) (ticketing_webhook_failing_seconds) > 1800
        labels: {severity: ticket}
        annotations: {summary: "Webhook {{ $labels.webhook }} has been failing for 30 minutes"}
      - alert: TicketingWebhookLosesEvents
        expr: |
          sum by (webhook) (increase(ticketing_webhook_dropped_total[1h])) > 0
          or sum by (webhook) (increase(ticketing_webhook_refused_total[1h])) > 0
        labels: {severity: ticket}
        annotations: {summary: "Events for webhook {{ $labels.webhook }} were dropped: run ticketing webhook events"}
      - alert: TicketingModelFails
        expr: max by (endpoint) (ticketing_model_circuit_open) > 0
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "External model {{ $labels.endpoint }} has been failing for 10 minutes"}
      - alert: TicketingModelSkipsContent
        expr: |
          sum by (endpoint, result)
          (increase(ticketing_model_requests_total{result=~"budget_exhausted|queue_full|expired"}[15m])) > 0
        labels: {severity: ticket}
        annotations: {summary: "Content was not sent to external model {{ $labels.endpoint }}: {{ $labels.result }}"}
      - alert: TicketingEmailFails
        expr: |
          sum(increase(ticketing_mail_deliveries_total{result="failed"}[1h]))
          > (sum(increase(ticketing_mail_deliveries_total{result="sent"}[1h])) or vector(0))
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "Most email deliveries failed in the last hour: see the SMTP server's reply in the log"}
      - alert: TicketingHealthCheckFails
        expr: max by (check) (ticketing_health_check_failing{check=~"backup|proxy|rules|notices"}) > 0
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "The health check {{ $labels.check }} fails: run ticketing status"}
      - alert: TicketingFaults
        expr: max(ticketing_cluster_faults) > 0 unless on () ticketing_cluster_nodes{alive="no"} > 0
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "The cluster reports a problem, for example with a disk, rule or replica: run ticketing cluster status"}
