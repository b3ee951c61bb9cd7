#!/bin/sh
# Runs after installation or upgrade. Existing data and settings are left unchanged.
set -e
[ "$1" = configure ] || exit 0

getent passwd ticketing >/dev/null ||
	useradd --system --user-group --home-dir /var/lib/ticketing --no-create-home --shell /usr/sbin/nologin ticketing
[ -d /var/lib/ticketing ] || install -d -m 0700 -o ticketing -g ticketing /var/lib/ticketing
[ -d /etc/ticketing ] || install -d -m 0750 -g ticketing /etc/ticketing
[ -e /etc/ticketing/node.yaml ] || install -m 0640 -g ticketing /usr/share/doc/ticketing/node.yaml /etc/ticketing/node.yaml

if [ -d /run/systemd/system ]; then
	systemctl daemon-reload
	systemctl try-restart ticketing.service
fi
if [ -z "$2" ] && [ ! -e /var/lib/ticketing/cluster.json ]; then
	cat <<-END
		To start a single-node server:
		    runuser -u ticketing -- ticketing cluster init --data /var/lib/ticketing
		    systemctl enable --now ticketing
	END
fi
