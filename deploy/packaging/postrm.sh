#!/bin/sh
# Runs after removal or upgrade. A purge forgets that the service was enabled, and keeps the data, backups and settings.
set -e
[ "$1" = remove ] || [ "$1" = purge ] || exit 0

if [ "$1" = purge ]; then
	rm -f /var/lib/misc/ticketing.resume
	# systemctl cannot disable a unit whose file is gone. A link that still works leads to the owner's own unit.
	link=/etc/systemd/system/multi-user.target.wants/ticketing.service
	[ -e $link ] || rm -f $link
fi
if [ -d /run/systemd/system ]; then
	systemctl daemon-reload
fi
