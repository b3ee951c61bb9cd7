#!/usr/bin/env bash
# Packages this checkout. "build.sh DIR" writes ticketing_VERSION_ARCH.deb and ticketing_VERSION_ARCH.tar.gz to DIR.
# ARCH is amd64 or arm64, and defaults to this machine's.
set -euo pipefail
out=$(realpath "${1:?usage: build.sh DIR}")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
go=${GO:-go}
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

tree=$tmp/ticketing
# Use Go's pseudo-version for an untagged commit, which sorts by commit time.
VERSION=0.0.0-$(TZ=UTC git log -1 --abbrev=12 --date=format-local:%Y%m%d%H%M%S --format=%cd-%h)
ARCH=${ARCH:-$("$go" env GOARCH)}
[[ $ARCH = amd64 || $ARCH = arm64 ]] || { echo "ARCH must be amd64 or arm64, not $ARCH" >&2; exit 1; }
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export VERSION ARCH SOURCE_DATE_EPOCH

mkdir -p "$tree/completions" "$tree/licences"
build() { CGO_ENABLED=0 GOARCH=$1 "$go" build -ldflags='-s -w' -o "$2" ./cmd/ticketing; }
build "$ARCH" "$tree/ticketing"
native=$tree/ticketing host=$("$go" env GOHOSTARCH)
if [[ $ARCH != "$host" ]]; then # the completions come from a binary that runs here
	native=$tmp/native
	build "$host" "$native"
fi
for shell in bash zsh fish; do "$native" completion "$shell" >"$tree/completions/$shell"; done
cp deploy/packaging/node.yaml "$tree/"
cp deploy/packaging/COPYRIGHT "$tree/"

# licences copies the license files of a directory to a subdirectory of licences/.
licences() { # from, to
	find "$1" -maxdepth 1 -type f -iregex '.*/\(.*licen[cs]e\|copying\|notice\|patents\)\(\.txt\|\.md\)?' \
		-exec install -D -m 0644 -t "$tree/licences/$2" {} +
}
licences . ticketing
licences gateway/web/static/vendor pages
licences internal/text/words/unicode unicode
licences plugins/javascript/engine javascript-engine
install -D -m 0644 examples/data/README.md "$tree/licences/comments/README.md"
licences "$("$go" env GOROOT)" go
# A module may vendor third-party code in a subpackage with its own license.
CGO_ENABLED=0 GOARCH=$ARCH "$go" list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}} {{$.Dir}}{{end}}{{end}}' ./cmd/ticketing |
	while read -r module root package; do
		licences "$root" "$module"
		[[ -e $tree/licences/$module ]] || { echo "$module has no license file" >&2; exit 1; }
		[[ $package = "$root" ]] || licences "$package" "$module${package#"$root"}"
	done

# The tarball is for manual installation in /usr/local, as described at the top of the unit file.
cp deploy/systemd/ticketing.service "$tree/"
tar --create --gzip --file "$out/ticketing_${VERSION}_$ARCH.tar.gz" --directory "$tmp" \
	--sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" ticketing
sed -e '1,/^\[Unit\]/{/^#/d}' -e 's|/usr/local/bin/|/usr/bin/|' deploy/systemd/ticketing.service >"$tree/ticketing.service"
nfpm=$(GOARCH=$host "$go" tool -modfile=deploy/packaging/nfpm.mod -n nfpm)
cp deploy/packaging/nfpm.yaml deploy/packaging/p*.sh "$tmp"
(cd "$tree" && "$nfpm" package --config ../nfpm.yaml --packager deb --target "$out/ticketing_${VERSION}_$ARCH.deb")
