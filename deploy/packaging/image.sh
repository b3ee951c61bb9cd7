#!/usr/bin/env bash
# "image.sh DIR" writes ticketing_VERSION_oci.tar, an OCI archive with the image ticketing:VERSION for the architectures
# in ARCHS. It needs no container engine. The settings in image.json are those of the Dockerfile.
# Docker without the containerd image store reads only manifest.json, which names the images ticketing:VERSION-ARCH.
# The format is specified at https://github.com/opencontainers/image-spec.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
version=$(version)
name=ticketing:$(version oci)
epoch=$(version epoch)
layout=$tmp/layout
mkdir -p "$layout/blobs/sha256"

digest() {
	sha256sum "$1" | cut -d ' ' -f 1
}

# store TYPE FILE moves a file into the layout, and prints its descriptor.
store() {
	local sum
	sum=$(digest "$2")
	jq -nc --arg type "$1" --arg sum "$sum" --argjson size "$(wc -c <"$2")" \
		'{mediaType: "application/vnd.oci.image.\($type)", digest: "sha256:\($sum)", size: $size}'
	mv "$2" "$layout/blobs/sha256/$sum"
}

# index prints the index of the descriptors on standard input.
index() {
	jq -sc '{schemaVersion: 2, mediaType: "application/vnd.oci.image.index.v1+json", manifests: .}'
}

# layer OWNER DIR writes the content of a directory to DIR.tar.gz, and prints the digest of the uncompressed archive.
layer() {
	(cd "$2" && archive --owner="$1" --group="$1" --file "$2.tar" -- *)
	digest "$2.tar"
	gzip --no-name "$2.tar"
}

user=$(jq -r '.User | split(":")[0]' deploy/packaging/image.json)
for arch in ${ARCHS:-amd64 arm64}; do
	root=$tmp/$arch
	ARCH=$arch deploy/packaging/rootfs.sh "$root"
	layer 0 "$root/files" >"$root/digests"
	layer "$user" "$root/volumes" >>"$root/digests"
	store layer.v1.tar+gzip "$root/files.tar.gz" >"$root/layers"
	store layer.v1.tar+gzip "$root/volumes.tar.gz" >>"$root/layers"

	jq -c --arg arch "$arch" --arg version "$version" --argjson epoch "$epoch" --rawfile digests "$root/digests" '{
		created: ($epoch | todate),
		os: "linux",
		architecture: $arch,
		config: (.Labels = {"org.opencontainers.image.title": "ticketing", "org.opencontainers.image.version": $version}),
		rootfs: {type: "layers", diff_ids: ($digests | rtrimstr("\n") | split("\n") | map("sha256:\(.)"))}
	}' deploy/packaging/image.json >"$root/config"
	store config.v1+json "$root/config" | jq -c --slurpfile layers "$root/layers" \
		'{schemaVersion: 2, mediaType: "application/vnd.oci.image.manifest.v1+json", config: ., layers: $layers}' \
		>"$root/manifest"
	jq -c --arg name "$name-$arch" 'def blob: "blobs/" + (.digest | sub(":"; "/"));
		{Config: (.config | blob), RepoTags: [$name], Layers: (.layers | map(blob))}' "$root/manifest" >>"$tmp/docker"
	store manifest.v1+json "$root/manifest" |
		jq -c --arg arch "$arch" '.platform = {os: "linux", architecture: $arch}' >>"$tmp/manifests"
done

index <"$tmp/manifests" >"$tmp/index"
store index.v1+json "$tmp/index" |
	jq -c --arg name "$name" '.annotations = {
		"org.opencontainers.image.ref.name": $name,
		"io.containerd.image.name": "docker.io/library/\($name)"
	}' | index >"$layout/index.json"
jq -sc . "$tmp/docker" >"$layout/manifest.json"
echo '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
archive --file "$out/ticketing_${version}_oci.tar" --directory "$layout" oci-layout index.json manifest.json blobs
