# Settings for node n2 of the local cluster. "ticketing cluster add" adds the node's credentials.
node:
  id: n2
data: cluster-data/n2
dev: true                     # plain HTTP, on loopback only
http: 127.0.0.1:8082          # web pages and API
cluster:
  listen: 127.0.0.1:7002      # address for connections from other nodes
  join:                       # nodes to contact when the data directory is empty
    - 127.0.0.1:7001
    - 127.0.0.1:7003
