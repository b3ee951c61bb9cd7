#!/usr/bin/env bash
# "release.sh DIR" builds everything that a release consists of, and lists it in DIR/SHA256SUMS. It publishes nothing.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
export ARCHS=${ARCHS:-amd64 arm64}

for program in git jq npm python3; do
	if ! command -v $program >/dev/null; then
		echo "A release needs $program, which is not installed." >&2
		exit 1
	fi
done
version=$(version)

for arch in $ARCHS; do
	ARCH=$arch deploy/packaging/build.sh "$tmp"
done
deploy/packaging/image.sh "$tmp"
deploy/packaging/sbom.sh "$tmp"
deploy/packaging/clients.sh "$tmp"
go run -ldflags="$(version ldflags)" ./integrations/wordpress/buildzip >"$tmp/ticketing-moderation-$version.zip"

if [[ $(version) != "$version" ]]; then
	echo "The source tree changed during the build." >&2
	exit 1
fi
(cd "$tmp" && sha256sum ticketing* >SHA256SUMS)
chmod 0644 "$tmp"/*
mv "$tmp"/* "$out"
echo "Version $version is in $out:"
cut -c 65- "$out/SHA256SUMS"

if [[ $version = *+dirty ]]; then
	echo "Warning: the source tree has uncommitted changes. Do not publish this build." >&2
elif [[ $version != *-*-* ]] && ! grep '^## ' CHANGELOG.md | grep -qF "(v$version)"; then
	echo "Warning: CHANGELOG.md has no heading for v$version." >&2
fi
