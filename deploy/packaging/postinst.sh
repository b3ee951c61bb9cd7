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

# prerm leaves this file if a removal has stopped the service.
resume=/var/lib/misc/ticketing.resume

unit() { systemctl show --value --property "$1" ticketing.service; }

# is_stopped succeeds if the service is down, and not because it has failed. A stop that ends badly, as during startup,
# also leaves the state "failed". But a unit that restarts without limit reaches that state by itself only with code 3.
is_stopped() {
	case $(unit ActiveState),$(unit Restart),$(unit StartLimitIntervalUSec),$(unit ExecMainStatus) in
	failed,*,3) return 1 ;;
	inactive,* | deactivating,* | failed,always,0,*) return 0 ;;
	*) return 1 ;;
	esac
}

# should_run succeeds if the service runs, or is enabled and was not stopped by its owner.
should_run() {
	case $(unit ActiveState) in
	active | activating | reloading) return 0 ;;
	esac
	systemctl --quiet is-enabled ticketing.service && { [ -e $resume ] || ! is_stopped; }
}

started=no
if [ -d /run/systemd/system ]; then
	systemctl daemon-reload
	if should_run && systemctl restart ticketing.service; then
		started=yes
		# systemctl reports success as soon as the process exists.
		problems=$(ticketing config check --config /etc/ticketing/node.yaml 2>&1) ||
			printf 'The server may not be able to start:\n%s\n' "$problems"
	fi
fi
rm -f $resume
[ $started = no ] || exit 0

if [ -e /var/lib/ticketing/cluster.json ]; then
	cat <<-END
		The server is not running. To start it, now and at every boot, run:
		    sudo systemctl enable --now ticketing
	END
elif cmp -s /usr/share/ticketing/node.yaml /etc/ticketing/node.yaml || [ -z "$2" ]; then
	cat <<-END
		To set up the server, run:
		    sudo ticketing init
	END
fi
