#!/usr/bin/env bash
# Follows docs/operations/single-node.md with real nginx. A self-signed certificate stands in for certbot's, and runuser
# for systemd. The script has its own network and process namespaces, so its servers end with it.
ip link set lo up
dpkg --install /tmp/ticketing.deb | grep 'sudo ticketing init'

live=/etc/letsencrypt/live/forum.example.org
install -d -m 0700 /etc/letsencrypt/live $live
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=forum.example.org \
	-addext subjectAltName=DNS:forum.example.org -keyout $live/privkey.pem -out $live/fullchain.pem

answers=(--public.url forum.example.org --smtp.server none)
runuser -u ticketing -- ticketing init "${answers[@]}" --https proxy 2>&1 | grep 'run sudo ticketing init'
ticketing init "${answers[@]}" --https proxy --data /srv/data 2>&1 | grep 'can write only to /var/lib/ticketing'
ticketing init "${answers[@]}" --https proxy --backup.to /root/backups 2>&1 | grep 'cannot see /root'
ticketing init "${answers[@]}" --https proxy --backup.to /var/backups 2>&1 | grep 'cannot use /var/backups'
ticketing init "${answers[@]}" --https files --tls.cert $live/fullchain.pem --tls.key $live/privkey.pem 2>&1 |
	grep 'the user ticketing cannot read'
cmp /etc/ticketing/node.yaml /usr/share/ticketing/node.yaml

(umask 077 && ticketing init "${answers[@]}" --https proxy) | grep 'sudo systemctl enable --now ticketing'
test "$(stat -c '%U:%G %a' /etc/ticketing/{node.yaml,upstream.key} | sort -u)" = 'root:ticketing 640'
test -z "$(find /var/lib/ticketing /var/backups/ticketing ! -user ticketing)"

ln -s /etc/ticketing/nginx.conf /etc/nginx/conf.d/ticketing.conf
nginx -t
nginx
runuser -u ticketing -- ticketing serve --config /etc/ticketing/node.yaml >/tmp/log 2>&1 &
# await prints the first match of a pattern in the server's log, as soon as there is one.
await() { timeout 300 grep -m 1 -o "$1" <(tail -n +1 -F /tmp/log) || { cat /tmp/log >&2 && false; }; }
link=$(await 'https://forum.example.org/setup?token=.*')

visit() { curl --fail --silent --show-error --noproxy '*' --resolve '*:443:127.0.0.1' --resolve '*:80:127.0.0.1' "$@"; }
visit --cacert $live/fullchain.pem "$link" | grep 'type="password"'
visit --head http://forum.example.org/login | grep -i '^location: https://forum.example.org/login'
