# Scrapes three nodes from another machine. Add this to each node's config:
#
#   admin: :9090
#   metrics:
#     token: …       # the same on all nodes, at least 16 characters
#
# If Prometheus runs on the node itself, set "admin: 127.0.0.1:9090" and omit scheme, authorization and tls_config.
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
      # For self-signed certificates: every node's data/tls/ca.pem, concatenated.
      ca_file: ticketing-ca.pem
    static_configs:
      - targets: ["n1:9090", "n2:9090", "n3:9090"]
