#!/usr/bin/env bash
# "notices.sh DIR" copies the notices of all that the binary for ARCH contains to DIR/MODULE/PATH.
#
# Go lists the directories whose files it compiles or embeds. A notice applies if it is in such a directory, or above
# one in the same module. It is a license file or, for our own data and models, a Markdown file that names a license.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
shopt -s nullglob

# Each line has a module, its root, and a file or a package's directory, separated by tabs.
# shellcheck disable=SC2016 # these are variables of Go's template
template='{{with $m := .Module}}{{printf "%s\t%s\t%s/\n" $m.Path $m.Dir $.Dir}}
{{- range $.EmbedFiles}}{{printf "%s\t%s\t%s/%s\n" $m.Path $m.Dir $.Dir .}}{{end}}{{end}}'
goroot=$(go env GOROOT)
GOOS=linux GOARCH=${ARCH:-} go list -deps -f "$template" ./cmd/ticketing >"$tmp/inputs"
printf 'go\t%s\t%s/\n' "$goroot" "$goroot" >>"$tmp/inputs"

declare -A visited modules
while IFS=$'\t' read -r module root path; do
	modules[$module]=1
	while [[ $path != "$root" && -z ${visited[${path%/*}]-} ]]; do
		path=${path%/*}
		visited[$path]=1
		notices=()
		for file in "$path"/*; do
			name=${file##*/}
			if [[ ! -f $file || $name = *.go || $name = go.* ]]; then
				continue
			elif [[ ${name^^} =~ ^(.*LICEN[CS]E.*|COPYING.*|(NOTICE|PATENTS|COPYRIGHT)(\.TXT|\.MD)?)$ ]]; then
				notices+=("$file")
			elif [[ $module = ticketing && $name = *.md && $path != "$root" && $path != "$root"/docs* ]]; then
				! grep -qE '[Ll]icen[cs]e|CC BY|CC0' "$file" || notices+=("$file")
			fi
		done
		[[ ${#notices[@]} = 0 ]] || install -D -m 0644 -t "$out/$module${path#"$root"}" "${notices[@]}"
	done
done <"$tmp/inputs"

for module in "${!modules[@]}"; do
	if [[ ! -d $out/$module ]]; then
		echo "$module has no license file." >&2
		exit 1
	fi
done
