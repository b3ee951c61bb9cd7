# Settings of this node: "ticketing serve --help" says what there is, "ticketing config check --config FILE" checks them.
data: /var/lib/ticketing
