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
        expr: ticketing_store_free_bytes < 2e9 or predict_linear(ticketing_store_free_bytes[6h], 2 * 86400) < 0
        for: 15m
        labels: {severity: page}
        annotations: {summary: "The disk of {{ $labels.instance }} is full, or will be within two days"}
      - alert: TicketingCertificateEnds
        expr: ticketing_peer_certificate_expires_seconds - time() < 14 * 86400 or ticketing_certificate_expires_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations: {summary: "A certificate of {{ $labels.instance }} ends within 14 days"}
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
      - alert: TicketingFaults
        expr: max(ticketing_cluster_faults) > 0 unless on () ticketing_cluster_nodes{alive="no"} > 0
        for: 15m
        labels: {severity: ticket}
        annotations: {summary: "Something is wrong, such as a disk, a rule or a replica: ticketing cluster status"}
