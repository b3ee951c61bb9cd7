#!/usr/bin/env bash
# The other scripts source this file. It sets out to their first argument and tmp to a temporary directory, changes to
# the root of the source tree, and defines the steps that they share.
set -euo pipefail
export LC_ALL=C
umask 022

mkdir -p "${1:?usage: $0 DIR}"
# shellcheck disable=SC2034 # the scripts use it
out=$(realpath "$1")
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
scripts=$PWD/deploy/packaging

# go runs Go with the compiler flags of the Makefile, which keep the checkout's path out of the binary. The version
# comes from version.sh alone, so that a checkout and a source archive give the same bytes.
go() {
	local flags
	flags="$(command "${GO:-go}" env GOFLAGS) -trimpath -buildvcs=false -gcflags=all=-dwarf=false"
	CGO_ENABLED=0 GOFLAGS=$flags command "${GO:-go}" "$@"
}

# tool NAME prints the path of the tool that NAME.mod pins.
tool() {
	GOOS='' GOARCH='' go tool -modfile="deploy/packaging/$1.mod" -n "$1"
}

version() {
	"$scripts/version.sh" "$@"
}

# compile ARCH FILE builds the binary for Linux. A tree without a version gives an unstamped binary.
compile() {
	if [[ $1 != amd64 && $1 != arm64 ]]; then
		echo "The architecture must be amd64 or arm64, not $1." >&2
		exit 1
	fi
	GOOS=linux GOARCH=$1 go build -ldflags="-s -w $(version ldflags)" -o "$2" ./cmd/ticketing
}

# archive ARGUMENT... runs tar so that its output does not depend on the user, the clock or the file system.
archive() {
	tar --create --format=gnu --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$(version epoch)" "$@"
}
