#!/bin/sh
# Records a release for the compatibility tests. It runs today's tests on the code of that commit to write down what it
# offers, in place of the previous release's interfaces. Its binary then creates the data in fixtures/testdata.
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
data=test/compat/testdata/$release
rm -rf "$data"
mkdir -p "$data/guests"
go test -mod=mod -vet=off -count=1 -run 'Stays?$' ./test/compat ./test/compat/protocol ./cmd/ticketing ./node \
	-args -release "$release"
go build -ldflags='-s -w' -o "$old/ticketing" ./cmd/ticketing

cd "$here"
rm -rf "$data"
find test/compat/testdata -maxdepth 2 -type f ! -name verdicts.txt -delete
cp -R "$old/$data" "$data"
sed -i '/^[^#]/d' test/compat/breaks.txt
for kind in alone cluster killed; do
	go run ./test/compat/fixtures/generate "$old/ticketing" $kind "test/compat/fixtures/testdata/$release-$kind.tar.zst"
done
