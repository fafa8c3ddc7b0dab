# Publishes a tag: the archives, wheels and runtimes of gen as a GitHub release, and the book on GitHub Pages.
# The logic is in scripts/release, where it can be rehearsed.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  REPOSITORY: ${{ github.server_url }}/${{ github.repository }}

jobs:
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: scripts/release/check-tag "$GITHUB_REF_NAME"

  checks:
    needs: tag
    uses: ./.github/workflows/ci.yml

  # Without a cache, so that a release is built from its sources alone. Each platform runs the gen that it has built.
  packages:
    needs: tag
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15-intel, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    env:
      CC_aarch64_unknown_linux_musl: musl-gcc
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools && .ci/install-musl
      - run: pipx install maturin==1.12.6
      # The script fetches the SDK as a new crate does. From a private repository, that needs the job's read-only token.
      - env:
          GH_TOKEN: ${{ github.token }}
          CARGO_NET_GIT_FETCH_WITH_CLI: "true"
        run: |
          gh auth setup-git
          scripts/release/packages "$GITHUB_REF_NAME" "$REPOSITORY" target/packages
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.runner }}
          path: target/packages
          if-no-files-found: error

  # What `gen package` puts into a provider's zips. Each is started on its own platform.
  runtimes:
    needs: tag
    strategy:
      fail-fast: false
      matrix:
        include:
          - { platform: linux_amd64, runner: ubuntu-24.04 }
          - { platform: linux_arm64, runner: ubuntu-24.04-arm }
          - { platform: darwin_amd64, runner: macos-15-intel }
          - { platform: darwin_arm64, runner: macos-15 }
          - { platform: windows_amd64, runner: windows-latest }
          - { platform: windows_arm64, runner: windows-11-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    env:
      PLATFORM: ${{ matrix.platform }}
      CC_aarch64_unknown_linux_musl: musl-gcc
    steps:
      - run: git config --global core.autocrlf false && git config --global core.longpaths true
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install && rustup target add "$(bash templates/release/release.sh target "$PLATFORM")"
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - run: |
          runtime=$(scripts/release/runtime "$PLATFORM" target/packages)
          "$runtime" --version
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.platform }}
          path: target/packages
          if-no-files-found: error

  book:
    needs: tag
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - run: cargo install --locked mdbook --version 0.5.2
      - run: scripts/book "$PWD/target/book"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/book

  publish:
    needs: [checks, packages, runtimes, book]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          path: target/packages
          merge-multiple: true
      - env:
          GH_TOKEN: ${{ github.token }}
        run: scripts/release/publish "$GITHUB_REF_NAME" "$REPOSITORY" target/packages

  # A pre-release, such as v1.0.0-rc1, leaves the book as it is. The environment must allow tags: see MAINTAINING.md.
  pages:
    needs: publish
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
