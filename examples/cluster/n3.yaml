# Settings for node n3 of the local cluster. "ticketing cluster add" adds the node's credentials.
node:
  id: n3
data: cluster-data/n3
dev: true                     # plain HTTP, on loopback only
http: 127.0.0.1:8083          # web pages and API
cluster:
  listen: 127.0.0.1:7003      # address for connections from other nodes
  join:                       # nodes to contact when the data directory is empty
    - 127.0.0.1:7001
    - 127.0.0.1:7002
