#!/bin/sh
# Runs before removal or upgrade. On upgrade, postinst restarts the service after the new binary is installed.
set -e
[ "$1" = remove ] || exit 0

unit() { systemctl show --value --property "$1" ticketing.service; }

# is_stopped is the same as in postinst, which explains it.
is_stopped() {
	case $(unit ActiveState),$(unit Restart),$(unit StartLimitIntervalUSec),$(unit ExecMainStatus) in
	failed,*,3) return 1 ;;
	inactive,* | deactivating,* | failed,always,0,*) return 0 ;;
	*) return 1 ;;
	esac
}

# The unit stays enabled until a purge. This file tells postinst that the removal stopped it, and not the owner.
resume=/var/lib/misc/ticketing.resume
install -D -m 0644 /dev/null $resume

if [ -d /run/systemd/system ]; then
	if is_stopped; then
		rm $resume
	fi
	systemctl stop ticketing.service
fi
echo "The data, backups and settings are kept: /var/lib/ticketing, /var/backups/ticketing and /etc/ticketing."
