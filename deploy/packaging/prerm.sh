#!/bin/sh
# Before a removal or an upgrade. An upgrade restarts the service once the new program is there.
set -e
[ "$1" = remove ] || exit 0

if [ -d /run/systemd/system ]; then
	systemctl disable --now ticketing.service
fi
echo "The data in /var/lib/ticketing and the settings in /etc/ticketing stay."
