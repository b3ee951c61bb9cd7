#!/bin/sh
# Records a release for the compatibility tests, beside the earlier ones: runs today's tests on the code of that commit
# to write down what it offers, then lets its binary create the data directories in internal/released/testdata.
#
#   internal/promises/release.sh COMMIT
set -eu
cd "$(git rev-parse --show-toplevel)"
here=$PWD
release=$(git rev-parse --short=7 "$1")
old=$(mktemp -d)
trap 'rm -rf "$old"' EXIT
git archive "$release" | tar -x -C "$old"
rm -rf "$old/internal/promises" "$old/internal/checkout"
cp -R internal/promises internal/checkout "$old/internal/"
cp cmd/ticketing/promises_test.go "$old/cmd/ticketing/"
cp internal/node/promises_test.go "$old/internal/node/"
cd "$old"
data=internal/promises/testdata/$release names=internal/promises/names/$release
rm -rf "$data" "$names"
mkdir -p "$data/guests" "$names"
go run ./internal/promises/names "$names"
go test -mod=mod -vet=off -count=1 -run 'Stays?$' ./internal/promises ./cmd/ticketing ./internal/node -args -release "$release"
for folder in "$data" "$names"; do
	rm -rf "${here:?}/$folder"
	cp -R "$folder" "$here/$folder"
done
go build -o "$old/ticketing" ./cmd/ticketing
cd "$here"
for kind in alone cluster; do
	go run ./internal/released/make "$old/ticketing" $kind "internal/released/testdata/$release-$kind.tar.zst"
done
