#!/bin/sh
# Runs after installation or upgrade. Existing data and settings are left unchanged.
set -e
[ "$1" = configure ] || exit 0

getent passwd ticketing >/dev/null ||
	useradd --system --user-group --home-dir /var/lib/ticketing --no-create-home --shell /usr/sbin/nologin ticketing
[ -d /var/lib/ticketing ] || install -d -m 0700 -o ticketing -g ticketing /var/lib/ticketing
[ -d /var/backups/ticketing ] || install -d -m 0700 -o ticketing -g ticketing /var/backups/ticketing
[ -d /etc/ticketing ] || install -d -m 0750 -g ticketing /etc/ticketing
# This file sets only the data directory, so that "ticketing init" adds to it. "cluster init" can use it as it is.
[ -e /etc/ticketing/node.yaml ] || install -m 0640 -g ticketing /usr/share/ticketing/node.yaml /etc/ticketing/node.yaml

if [ -d /run/systemd/system ]; then
	systemctl daemon-reload
	systemctl try-restart ticketing.service
fi
if [ -z "$2" ] && [ ! -e /var/lib/ticketing/cluster.json ]; then
	cat <<-END
		To set up the server, run:
		    sudo ticketing init
	END
fi
