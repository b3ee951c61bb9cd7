# Settings for this server. "sudo ticketing init" adds the main ones at the end. Restart the server after a change.
# "ticketing serve --help" lists all settings, and "ticketing config check --config FILE" validates them.
data: /var/lib/ticketing

# The local model. First run: runuser -u ticketing -- ticketing model download /var/lib/ticketing/model
#models:
#  local: /var/lib/ticketing/model

# A single node stores images in the data directory. To use a bucket, which a cluster needs, see "Image storage" in
# the manual.
