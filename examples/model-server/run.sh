#!/usr/bin/env bash
# Installs the dependencies into .venv, then starts the model server with the given flags.
# "run.sh train FOLDER" trains the head instead.
set -euo pipefail
here=$(dirname "$0")
script=server.py requirements=requirements.txt
if [ "${1:-}" = train ]; then
	script=train.py requirements=requirements-train.txt
	shift
fi
if ! [ "$here/.venv/$requirements" -nt "$here/$requirements" ]; then
	if ! python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null; then
		echo "The model server needs Python 3.11 or later with venv. On Debian: sudo apt-get install python3-venv" >&2
		exit 1
	fi
	echo "Installing $requirements into $here/.venv" >&2
	python3 -m venv "$here/.venv"
	"$here/.venv/bin/pip" install --disable-pip-version-check --no-compile -r "$here/$requirements" >&2
	touch "$here/.venv/$requirements"
fi
exec "$here/.venv/bin/python" -B "$here/$script" "$@"
