# Alarms for ticketing: name this file under rule_files in prometheus.yml. Prometheus scrapes the setting admin of
# every node; what is said of the whole cluster comes from one node at a time, the leader of control.
groups:
  - name: ticketing
    rules:
      - alert: TicketingUnreachable
        expr: absent(ticketing_cluster_majority)
        for: 1m
        labels: {severity: page}
        annotations: {summary: "No node gives its metrics: all are down or starting, or Prometheus cannot get in"}
      - alert: TicketingScrapeFails
        expr: up{job="ticketing"} == 0 and on () ticketing_cluster_majority
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "Prometheus cannot scrape {{ $labels.instance }}, so its disk is not watched"}
      - alert: TicketingNoMajority
        expr: max(ticketing_cluster_majority) == 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The cluster has no leader: no writes until a majority of the nodes is back"}
      - alert: TicketingShardsWithoutLeader
        expr: max(ticketing_cluster_shards_leaderless) > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "{{ $value }} shards take no writes"}
      - alert: TicketingNodeAway
        expr: max(ticketing_cluster_nodes{alive="no"}) > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "{{ $value }} nodes do not answer: one more may cost the majority"}
      - alert: TicketingClockWrong
        expr: abs(ticketing_cluster_clock_ahead_seconds) > 2
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The clock of {{ $labels.node }} is {{ $value }} s ahead of the others'"}
      - alert: TicketingDiskHangs
        expr: ticketing_cluster_disk_hangs > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The disk of {{ $labels.node }} does not answer: others lead in its place"}
      - alert: TicketingDiskFull
        # A trend counts only with enough history (offset): the first writes of a node are no trend.
        expr: |
          ticketing_store_free_bytes < 2e9
          or (ticketing_store_free_bytes < 10e9 and ticketing_store_free_bytes offset 3h
            and predict_linear(ticketing_store_free_bytes[6h], 2 * 86400) < 0)
          or (ticketing_store_free_bytes offset 1h and predict_linear(ticketing_store_free_bytes[1h], 4 * 3600) < 0)
        for: 15m
        labels: {severity: page}
        annotations: {summary: "The disk of {{ $labels.instance }} is full, or will be within two days"}
      - alert: TicketingCertificateEnds
        # A short-lived certificate never has more than seven days left, and is late only in its last 36 hours.
        expr: |
          ticketing_peer_certificate_expires_seconds - time() < 14 * 86400
          or ticketing_certificate_expires_seconds - time() < 36 * 3600
          or (ticketing_certificate_expires_seconds - time() < 14 * 86400
            and max_over_time((ticketing_certificate_expires_seconds - time())[8d:15m]) > 7 * 86400)
        labels: {severity: ticket}
        annotations: {summary: "A certificate of {{ $labels.instance }} expires soon and has not been renewed"}
      - alert: TicketingEventsParked
        expr: ticketing_shard_parked_events > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.service }} could not take {{ $value }} events: ticketing cluster letters"}
      - alert: TicketingEventsLate
        expr: ticketing_shard_lag_seconds > 300
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.service }}: a consumer lacks events of the last {{ $value }} s"}
      - alert: TicketingWebhookFails
        expr: max by (webhook) (ticketing_webhook_failing_seconds) > 1800
        labels: {severity: ticket}
        annotations: {summary: "Webhook {{ $labels.webhook }} has accepted no event for 30 minutes"}
      - alert: TicketingWebhookLosesEvents
        expr: |
          sum by (webhook) (increase(ticketing_webhook_dropped_total[1h])) > 0
          or sum by (webhook) (increase(ticketing_webhook_refused_total[1h])) > 0
        labels: {severity: ticket}
        annotations: {summary: "Events for webhook {{ $labels.webhook }} were given up: ticketing webhook events"}
      - alert: TicketingEmailFails
        expr: |
          sum(increase(ticketing_mail_deliveries_total{result="failed"}[1h]))
          > (sum(increase(ticketing_mail_deliveries_total{result="sent"}[1h])) or vector(0))
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "Most emails of the last hour failed: the log has the mail server's reply"}
      - alert: TicketingFaults
        expr: max(ticketing_cluster_faults) > 0 unless on () ticketing_cluster_nodes{alive="no"} > 0
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "Something is wrong, such as a disk, a rule or a replica: ticketing cluster status"}
