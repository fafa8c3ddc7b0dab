# Runs .ci/run. It needs root on Debian 12, which the container provides.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  # release.yml runs these checks before it publishes.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: rust:bookworm
      # The tests wait for killed processes, which an init process must reap.
      options: --init
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install micromamba, with which .ci/install provides the other programs
        shell: bash
        run: curl --fail --silent --show-error --location https://micro.mamba.pm/api/micromamba/linux-64/latest | tar -xj -C /usr/local bin/micromamba
      - run: apt-get update && apt-get install --yes --no-install-recommends python3-venv
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      # The checkout belongs to the runner's user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: cargo fetch --locked
      - run: .ci/run
