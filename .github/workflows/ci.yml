# All checks are in .ci/run: the landing for each change, and the gate every night. The other steps provide the
# toolchains that CONTRIBUTING.md lists.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch: # also runs the gate

permissions:
  contents: read

# A push must not cancel the gate.
concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The tests need root on Debian 12, and create their own mounts and network namespaces.
    container:
      image: rust:1.100-bookworm
      options: --privileged --init --shm-size 4g
    env:
      # The checkout belongs to the runner's user, and Git runs as root.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/unchanged-checks compares with the last release
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The builds of actions/setup-python need a newer C library than Debian 12 has.
      - uses: mamba-org/setup-micromamba@v3
        id: python
        with:
          environment-name: python
          create-args: --channel conda-forge python=3.15
          init-shell: none
      - name: Put Python on the PATH
        run: echo "$ENVIRONMENT/bin" >>"$GITHUB_PATH"
        env:
          ENVIRONMENT: ${{ steps.python.outputs.environment-path }}
      - name: Landing
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - name: Gate
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run --all
