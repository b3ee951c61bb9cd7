#!/usr/bin/env bash
# Sets up a server with cluster init. Upgrading, removing and purging the package keep its data, backups and settings.
dpkg --install /tmp/ticketing.deb
ticketing config check --config /etc/ticketing/node.yaml
runuser -u ticketing -- ticketing cluster init --data /var/lib/ticketing
owners() { stat -c '%U:%G %a' "$@" | paste -sd ,; }
test "$(owners /var/lib/ticketing /var/backups/ticketing)" = 'ticketing:ticketing 700,ticketing:ticketing 700'
test "$(owners /etc/ticketing /etc/ticketing/node.yaml)" = 'root:ticketing 750,root:ticketing 640'
bash -c '. /usr/share/bash-completion/completions/ticketing && complete -p ticketing'

echo 'log: warn' >>/etc/ticketing/node.yaml
runuser -u ticketing -- touch /var/backups/ticketing/monday.tar.zst
sums() { find /var/lib/ticketing /var/backups/ticketing /etc/ticketing -type f -exec sha256sum {} + | sort; }
before=$(sums)
ticketing init --public.url forum.example.org --https proxy --smtp.server none 2>&1 | grep 'already contains a site'
dpkg --install /tmp/ticketing.deb
dpkg --remove ticketing
test ! -e /usr/bin/ticketing
dpkg --purge ticketing
dpkg --install /tmp/ticketing.deb
test "$before" = "$(sums)"
runuser -u ticketing -- ticketing user create --data /var/lib/ticketing --email ann@example.org --name Ann \
	--password-stdin <<<'a long passphrase'
