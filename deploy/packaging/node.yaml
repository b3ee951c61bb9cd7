# Settings for this node. "ticketing serve --help" lists them, and "ticketing config check --config FILE" validates them.
data: /var/lib/ticketing
