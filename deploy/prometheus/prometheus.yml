# A Prometheus that watches three nodes from another machine. Each node has in its config:
#
#   admin: :9090
#   metrics:
#     token: …       # the same everywhere, 16 characters at least
#
# On a node's own machine "admin: 127.0.0.1:9090" is enough: then without scheme, authorization and tls_config.
global:
  scrape_interval: 15s
rule_files:
  - alerts.yaml
scrape_configs:
  - job_name: ticketing
    scheme: https
    authorization:
      credentials_file: ticketing.token
    tls_config:
      # For certificates that the nodes have made for themselves: data/tls/ca.pem of each, one after the other.
      ca_file: ticketing-ca.pem
    static_configs:
      - targets: ["n1:9090", "n2:9090", "n3:9090"]
