#!/usr/bin/env bash
# "sbom.sh DIR" writes a CycloneDX SBOM for the binary in each ticketing_*.tar.gz of DIR that has this tree's version.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
version=$(version)
cyclonedx=$(tool cyclonedx-gomod)

# cyclonedx-gomod sees only Go modules. The notices of the embedded JavaScript, CSS and C libraries name the others.
vendor=gateway/web/static/vendor
{
	awk -F ' *[|] *' '$4 ~ /^[0-9.]+$/ { print "npm", $3, $4 }' $vendor/README.md
	sed -nE 's|^([@a-z][a-z0-9/-]*) ([0-9.]+)$|npm \1 \2|p' $vendor/codemirror.LICENSE
	sed -nE 's/^== ([A-Za-z-]+)( ([0-9.]+))?.* ==$/generic \L\1 \3/p' plugins/javascript/engine/LICENSE
} >"$tmp/libraries"

for tarball in "$out/ticketing_${version}"_*.tar.gz; do
	tar --extract --file "$tarball" --directory "$tmp" ticketing/ticketing
	"$cyclonedx" bin -json -std -noserial -notimestamp -version "v$version" "$tmp/ticketing/ticketing" |
		jq --rawfile libraries "$tmp/libraries" --from-file deploy/packaging/sbom.jq >"${tarball%.tar.gz}.cdx.json"
done
