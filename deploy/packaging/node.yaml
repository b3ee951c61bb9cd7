# Settings for this server. "sudo ticketing init" adds the main ones at the end. Restart the server after a change.
# "ticketing serve --help" lists all settings, and "ticketing config check --config FILE" validates them.
data: /var/lib/ticketing

# The local model. First run: runuser -u ticketing -- ticketing model download /var/lib/ticketing/model
#models:
#  local: /var/lib/ticketing/model

# A bucket for images. A single node does not need one, but a cluster does.
# If init has written an s3 section for backups below, add only the bucket to it.
#s3:
#  endpoint: https://s3.eu-central-1.amazonaws.com
#  region: eu-central-1
#  bucket: example-forum-images
#  access_key: ...
#  secret_key: ...
