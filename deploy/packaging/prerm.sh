#!/bin/sh
# Runs before removal or upgrade. On upgrade, postinst restarts the service after the new binary is installed.
set -e
[ "$1" = remove ] || exit 0

if [ -d /run/systemd/system ]; then
	systemctl disable --now ticketing.service
fi
echo "The data, backups and settings are kept: /var/lib/ticketing, /var/backups/ticketing and /etc/ticketing."
