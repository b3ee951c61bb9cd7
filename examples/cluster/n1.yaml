# Settings for node n1 of the local cluster. "ticketing cluster init" adds the node's credentials.
node:
  id: n1
data: cluster-data/n1
dev: true                     # plain HTTP, on loopback only
http: 127.0.0.1:8081          # web pages and API
cluster:
  listen: 127.0.0.1:7001      # address for connections from other nodes
  join:                       # nodes to contact to rejoin after a disk loss; cluster init creates this node
    - 127.0.0.1:7002
    - 127.0.0.1:7003
