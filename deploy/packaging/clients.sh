#!/usr/bin/env bash
# "clients.sh DIR" writes the Python client's wheel and source distribution, and the TypeScript client's npm package.
# shellcheck source=deploy/packaging/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
SOURCE_DATE_EPOCH=$(version epoch)
export SOURCE_DATE_EPOCH

# The version and the license go into copies, so that the source tree stays unchanged.
for client in python typescript; do
	cp -R --no-preserve=mode "client/$client" "$tmp/$client"
	install -m 0644 LICENSE "$tmp/$client"
done

python3 -m venv "$tmp/env"
"$tmp/env/bin/pip" install --quiet --disable-pip-version-check --constraint .ci/peers/clients/requirements.txt flit_core
sed -i "s/^version = .*/version = \"$(version python)\"/" "$tmp/python/pyproject.toml"
(cd "$tmp/python" && "$tmp/env/bin/python" - "$out") <<'PYTHON'
import sys
from flit_core import buildapi

buildapi.build_wheel(sys.argv[1])
buildapi.build_sdist(sys.argv[1])
PYTHON

cd "$tmp/typescript"
npm pkg set "version=$(version)"
npm pack --loglevel warn --pack-destination "$out" >/dev/null
