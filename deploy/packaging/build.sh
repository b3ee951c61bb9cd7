#!/usr/bin/env bash
# Packages this source tree. "build.sh DIR" writes ticketing_VERSION_ARCH.deb and ticketing_VERSION_ARCH.tar.gz to DIR.
# ARCH is amd64 or arm64, and defaults to this machine's.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
ARCH=${ARCH:-$(go env GOARCH)}
DEB_VERSION=$(version deb)
SOURCE_DATE_EPOCH=$(version epoch)
export ARCH DEB_VERSION SOURCE_DATE_EPOCH
name=ticketing_$(version)_$ARCH
tree=$tmp/ticketing

compile "$ARCH" "$tree/ticketing"
deploy/packaging/notices.sh "$tree/licences"
install -m 0644 -t "$tree" deploy/packaging/{node.yaml,COPYRIGHT} deploy/systemd/ticketing.service

# The completions come from a binary that runs here.
native=$tree/ticketing
if [[ linux/$ARCH != "$(go env GOHOSTOS)/$(go env GOHOSTARCH)" ]]; then
	native=$tmp/native
	GOOS='' GOARCH='' go build -ldflags='-s -w' -o "$native" ./cmd/ticketing
fi
mkdir "$tree/completions"
for shell in bash zsh fish; do
	"$native" completion "$shell" >"$tree/completions/$shell"
done

# The tarball is for manual installation in /usr/local, as described at the top of the unit file.
archive --gzip --file "$out/$name.tar.gz" --directory "$tmp" ticketing

sed -i -e '1,/^\[Unit\]/{/^#/d}' -e 's|/usr/local/bin/|/usr/bin/|' "$tree/ticketing.service"
nfpm=$(tool nfpm)
cp deploy/packaging/nfpm.yaml deploy/packaging/p*.sh "$tmp"
find "$tmp" -exec touch --date="@$SOURCE_DATE_EPOCH" {} +
(cd "$tree" && "$nfpm" package --config ../nfpm.yaml --packager deb --target "$out/$name.deb")
