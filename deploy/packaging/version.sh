#!/usr/bin/env bash
# Prints the version of this source tree, which is a Git checkout or the output of git archive.
#
# Usage: version.sh [semver|deb|python|oci|epoch|ldflags]
#
# A commit with the tag v1.2.3 or v1.2.3-rc.1 has that version. Any other commit has a pseudo-version as Go defines it,
# which sorts after the preceding tag, and then by commit time. A tree that differs from its commit adds "+dirty".
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

# git archive replaces this line of commit.txt with its values.
stamp=deploy/packaging/commit.txt
tags='v[0-9]*.[0-9]*.[0-9]*'
placeholder="\$Format:%H %ct %T %(describe:tags=true,match=$tags)\$"

# archive_tree prints the ID of the Git tree that an unpacked archive has now.
archive_tree() (
	set -e
	GIT_DIR=$(mktemp -d)
	trap 'rm -rf "$GIT_DIR"' EXIT
	export GIT_DIR GIT_WORK_TREE=$PWD GIT_CONFIG_GLOBAL=/dev/null
	git init --quiet
	git ls-files -z --others --exclude-per-directory=.gitignore | git update-index --add --info-only -z --stdin
	git update-index --cacheinfo "100644,$(git hash-object --stdin <<<"$placeholder"),$stamp"
	git write-tree --missing-ok
)

dirty=
if [[ $(<$stamp) != "$placeholder" ]]; then
	read -r commit epoch tree described <$stamp
	unpacked=$(archive_tree)
	[[ $unpacked = "$tree" ]] || dirty=dirty
elif [[ -e .git ]] && commit=$(git rev-parse HEAD); then
	epoch=$(git log -1 --no-show-signature --format=%ct)
	described=$(git describe --tags --match "$tags" 2>/dev/null || true)
	changes=$(git --no-optional-locks status --porcelain --untracked-files=normal)
	dirty=${changes:+dirty}
else
	echo "The version is unknown, because this is neither a Git checkout nor the output of git archive." >&2
	exit 1
fi

# The second form is that of macOS.
date=$(date -u -d "@$epoch" +%FT%TZ 2>/dev/null || date -u -r "$epoch" +%FT%TZ)
time=${date//[^0-9]/}
short=${commit:0:12}
number='(0|[1-9][0-9]*)'
if [[ -z $described ]]; then
	semver=0.0.0-$time-$short
	python=0.0.0.dev$time+$short
elif [[ $described =~ ^v$number\.$number\.$number(-(alpha|beta|rc)\.$number)?(-[0-9]+-g[0-9a-f]+)?$ ]]; then
	minor=${BASH_REMATCH[1]}.${BASH_REMATCH[2]}
	patch=${BASH_REMATCH[3]}
	prerelease=${BASH_REMATCH[4]}
	phase=${BASH_REMATCH[5]/alpha/a}
	later=${BASH_REMATCH[7]}
	semver=$minor.$patch$prerelease
	python=$minor.$patch${phase/beta/b}${BASH_REMATCH[6]}
	if [[ -n $later && -n $prerelease ]]; then
		semver+=.0.$time-$short
		python+=.post0.dev$time+$short
	elif [[ -n $later ]]; then
		semver=$minor.$((patch + 1))-0.$time-$short
		python=$minor.$((patch + 1)).dev$time+$short
	fi
else
	echo "The tag of $described must look like v1.2.3 or v1.2.3-rc.1. Use alpha, beta or rc." >&2
	exit 1
fi

if [[ -n $dirty ]]; then
	semver+=+dirty
	case $python in
	*+*) python+=.dirty ;;
	*) python+=+dirty ;;
	esac
fi

case ${1:-semver} in
semver) echo "$semver" ;;
deb)
	tilde="~" # a literal one would expand to the home directory
	echo "${semver/-/$tilde}"
	;;
python) echo "$python" ;;
oci) echo "${semver/+/_}" ;;
epoch) echo "$epoch" ;;
ldflags)
	echo "-X main.stampedVersion=v$semver -X main.stampedRevision=$commit -X main.stampedTime=$date" \
		"-X ticketing/integrations/wordpress.stampedVersion=$semver"
	;;
*)
	echo "usage: version.sh [semver|deb|python|oci|epoch|ldflags]" >&2
	exit 2
	;;
esac
