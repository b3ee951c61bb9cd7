#!/usr/bin/env bash
# Turns a freshly booted root into a rented server: it has an owner who may use sudo, and the name forum.example.org.
# Pebble, a test CA that validates real ACME challenges, takes the place of Let's Encrypt.
set -euo pipefail
echo "127.0.0.1 localhost $(uname -n) forum.example.org" >/etc/hosts
useradd --create-home --shell /bin/bash owner
echo 'owner ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/owner

# There is no network, and nobody to confirm an installation.
: >/etc/apt/sources.list
echo 'APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/90assume-yes

mkdir /etc/pebble
cd /etc/pebble
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \
	-addext subjectAltName=DNS:localhost -keyout key.pem -out cert.pem
cat >config.json <<END
{"pebble": {
	"listenAddress": "127.0.0.1:14000",
	"managementListenAddress": "127.0.0.1:15000",
	"certificate": "/etc/pebble/cert.pem",
	"privateKey": "/etc/pebble/key.pem",
	"httpPort": 80,
	"tlsPort": 443
}}
END
systemd-run --unit=pebble --setenv=PEBBLE_VA_NOSLEEP=1 --setenv=PEBBLE_WFE_NONCEREJECT=0 \
	pebble -config /etc/pebble/config.json

trusted=/usr/local/share/ca-certificates
cp cert.pem $trusted/pebble-api.crt
curl --fail --silent --show-error --retry 60 --retry-delay 1 --retry-connrefused --cacert cert.pem \
	--output $trusted/pebble-root.crt https://localhost:15000/roots/0
update-ca-certificates

cat >>/etc/letsencrypt/cli.ini <<END

server = https://localhost:14000/dir
email = owner@example.org
agree-tos = true
non-interactive = true
END
