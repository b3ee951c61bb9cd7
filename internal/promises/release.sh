#!/bin/sh
# Makes the files of promises from a released commit: today's tests write what the program of then offers. It also leaves new data directories
# beside those of earlier releases.
#
#   internal/promises/release.sh COMMIT
set -eu
cd "$(git rev-parse --show-toplevel)"
here=$PWD
then=$(mktemp -d)
trap 'rm -rf "$then"' EXIT
git archive "$1" | tar -x -C "$then"
rm -rf "$then/internal/promises" "$then/internal/checkout"
cp -R internal/promises internal/checkout "$then/internal/"
cp cmd/ticketing/promises_test.go "$then/cmd/ticketing/"
cp internal/node/promises_test.go "$then/internal/node/"
cd "$then"
rm -f internal/promises/names/*_test.go internal/promises/testdata/*.* internal/promises/testdata/guests/*
go run ./internal/promises/names
GOFLAGS=-mod=mod go test -count=1 -run 'Stays?$' ./internal/promises ./cmd/ticketing ./internal/node -args -release
rm -rf "$here/internal/promises/testdata" "$here"/internal/promises/names/*_test.go
cp -R internal/promises/testdata "$here/internal/promises/"
cp internal/promises/names/*_test.go "$here/internal/promises/names/"
go build -o "$then/ticketing" ./cmd/ticketing
cd "$here"
for kind in alone cluster; do
	go run ./internal/released/make "$then/ticketing" $kind "internal/released/testdata/$(git rev-parse --short "$1")-$kind.tar.zst"
done
