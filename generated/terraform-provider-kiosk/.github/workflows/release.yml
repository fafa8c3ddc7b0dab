# This file is yours: `gen provider` wrote it once. README.md lists the secrets that it needs.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  # The tests, and `gen provider --check`.
  check:
    uses: ./.github/workflows/regeneration.yml
    # GitHub requires all permissions that the called jobs declare. Nothing comments for a tag.
    permissions:
      contents: read
      pull-requests: write

  # Without a cache, so that a release is built from its sources alone.
  build:
    needs: check
    strategy:
      fail-fast: false
      matrix:
        include:
          - { platform: linux_amd64, runner: ubuntu-24.04 }
          - { platform: linux_arm64, runner: ubuntu-24.04-arm }
          - { platform: darwin_amd64, runner: macos-latest }
          - { platform: darwin_arm64, runner: macos-latest }
          - { platform: windows_amd64, runner: windows-latest }
          - { platform: windows_arm64, runner: windows-latest }
    runs-on: ${{ matrix.runner }}
    env:
      PLATFORM: ${{ matrix.platform }}
      CC_x86_64_unknown_linux_musl: musl-gcc
      CC_aarch64_unknown_linux_musl: musl-gcc
    steps:
      - run: git config --global core.autocrlf false && git config --global core.longpaths true
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - run: rustup default 1.100.1
      - run: bash scripts/release.sh build "$GITHUB_REF_NAME" "$PLATFORM"
      - run: bash scripts/release.sh sbom "$GITHUB_REF_NAME" "$PLATFORM"
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.platform }}
          path: dist
          if-no-files-found: error

  # Each executable serves its schema to Terraform on its own platform.
  verify:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        include:
          - { platform: linux_amd64, runner: ubuntu-24.04 }
          - { platform: linux_arm64, runner: ubuntu-24.04-arm }
          - { platform: darwin_amd64, runner: macos-26-intel }
          - { platform: darwin_arm64, runner: macos-latest }
          - { platform: windows_amd64, runner: windows-latest }
          - { platform: windows_arm64, runner: windows-11-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    env:
      PLATFORM: ${{ matrix.platform }}
    steps:
      - run: git config --global core.autocrlf false && git config --global core.longpaths true
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: hashicorp/setup-terraform@v4
        with:
          terraform_wrapper: false
      - uses: actions/download-artifact@v8
        with:
          name: ${{ matrix.platform }}
          path: dist
      - run: bash scripts/release.sh verify "$GITHUB_REF_NAME" "$PLATFORM"

  publish:
    needs: verify
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          # With the earlier tags, a breaking change without a new major version is an error.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          path: dist
          merge-multiple: true
      - run: rustup default 1.100.1
      # This installs gen from the GEN_SOURCE of regeneration.yml, before any step has a secret.
      - run: bash scripts/release.sh package "$GITHUB_REF_NAME"
      - name: Sign
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
          GPG_FINGERPRINT: ${{ secrets.GPG_FINGERPRINT }}
        run: |
          [[ -z $GPG_PRIVATE_KEY ]] || gpg --batch --import <<<"$GPG_PRIVATE_KEY"
          bash scripts/release.sh sign "$GITHUB_REF_NAME"
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes --prerelease="$PRERELEASE"
          dist/*/release/* dist/*/sbom/*
