#!/bin/sh
# Records a release for the compatibility tests, beside the earlier ones: runs today's tests on the code of that commit
# to write down what it offers, then lets its binary create the data directories in test/compat/fixtures/testdata.
# Record releases in order, because they share one list of Go names.
#
#   test/compat/release.sh COMMIT
set -eu
cd "$(git rev-parse --show-toplevel)"
here=$PWD
# The flags of the Makefile, so that the release's temporary checkout shares its build cache.
GOFLAGS="$(go env GOFLAGS) -trimpath -gcflags=all=-dwarf=false"
export GOFLAGS CGO_ENABLED=0
release=$(git rev-parse --short="${#1}" "$1")
old=$(mktemp -d)
trap 'rm -rf "$old"' EXIT
git archive "$release" | tar -x -C "$old"
rm -rf "$old/test/compat" "$old/test/testutil/checkout"
cp -R test/compat "$old/test/"
cp -R test/testutil/checkout "$old/test/testutil/"
cp cmd/ticketing/compat_test.go "$old/cmd/ticketing/"
cp node/compat_test.go "$old/node/"
cd "$old"
# Releases up to bfddd1e7 depend on a module that some proxies refuse.
if [ ! -d internal/gofun ]; then
	go mod edit -replace "github.com/asynkron/gofun=$here/internal/gofun"
fi
data=test/compat/testdata/$release names=test/compat/names/released
rm -rf "$data"
mkdir -p "$data/guests"
go run ./test/compat/names "$names"
# The list keeps the entries of all earlier releases, so it does not compile if this release has broken one.
go test -vet=off "./$names"
go test -mod=mod -vet=off -count=1 -run 'Stays?$' ./test/compat ./test/compat/protocol ./cmd/ticketing ./node \
	-args -release "$release"
for folder in "$data" "$names"; do
	rm -rf "${here:?}/$folder"
	cp -R "$folder" "$here/$folder"
done
go build -ldflags='-s -w' -o "$old/ticketing" ./cmd/ticketing
cd "$here"
for kind in alone cluster killed; do
	go run ./test/compat/fixtures/generate "$old/ticketing" $kind "test/compat/fixtures/testdata/$release-$kind.tar.zst"
done
