#!/usr/bin/env bash
# "rootfs.sh DIR" writes the content of the container image for ARCH, which defaults to this machine's. In the image,
# DIR/files belongs to root, and DIR/volumes to the server's user. The Dockerfile and image.sh both use this script.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
export ARCH=${ARCH:-$(go env GOARCH)}

# The server verifies ACME servers, SMTP servers and trace collectors with Mozilla's CA certificates. This machine's
# own bundle is not used, because it can include private CAs.
certificates=/usr/share/ca-certificates/mozilla
if [[ ! -d $certificates ]]; then
	echo "The image needs $certificates, from the package ca-certificates of Debian or Ubuntu." >&2
	exit 1
fi
doc=$out/files/usr/share/doc
mkdir -p "$out/files/etc/ssl/certs"
awk 1 "$certificates"/*.crt >"$out/files/etc/ssl/certs/ca-certificates.crt"
install -D -m 0644 -t "$doc/ca-certificates" /usr/share/doc/ca-certificates/copyright

compile "$ARCH" "$out/files/ticketing"
install -D -m 0644 deploy/packaging/COPYRIGHT "$doc/ticketing/copyright"
deploy/packaging/notices.sh "$doc/ticketing/licences"

# A new volume inherits the owner and mode of its mount point. Imports and config check need /tmp.
install -d -m 0700 "$out/volumes/data" "$out/volumes/backups"
install -d -m 1777 "$out/volumes/tmp"
