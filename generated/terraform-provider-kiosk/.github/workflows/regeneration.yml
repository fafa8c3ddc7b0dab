# This file is yours: `gen provider` wrote it once. Set SPEC to the path of your OpenAPI document.
name: Regeneration

on:
  pull_request:
    types: [opened, synchronize, reopened, labeled, unlabeled]
  # Name your default branch here: a new pull request can only use the caches that were saved there.
  push:
    branches: [main, master]
  # release.yml runs these checks first.
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  SPEC: openapi.yaml
  # Where gen comes from: FILE#sha256=HEX, the URL or path of a prebuilt wheel or archive, or a git URL#REVISION to
  # compile. If it is empty, gen is compiled from the git revision that Cargo.toml takes the SDK from.
  GEN_SOURCE: ""

jobs:
  report:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - id: cache
        uses: actions/cache/restore@v6
        with:
          path: ~/.cargo/bin/gen
          key: gen-${{ env.GEN_SOURCE }}-${{ hashFiles('Cargo.toml') }}
      - name: Install gen
        if: steps.cache.outputs.cache-hit != 'true'
        run: |
          [[ $GEN_SOURCE == *#sha256=* ]] || rustup default 1.100.1
          bash scripts/install-gen.sh --root ~/.cargo
      # A runner without Rust does not have this folder on its PATH.
      - run: echo ~/.cargo/bin >>"$GITHUB_PATH"
      # Saved at once: a job whose report fails saves nothing at its end.
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: ~/.cargo/bin/gen
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - name: Check
        if: github.event_name != 'pull_request'
        run: gen provider --check --out . --spec "$SPEC"
      - name: Report
        if: github.event_name == 'pull_request'
        env:
          ALLOW_BREAKING: ${{ contains(github.event.pull_request.labels.*.name, 'breaking-change') }}
        run: >-
          bash scripts/regeneration.sh "origin/$GITHUB_BASE_REF" --spec "$SPEC"
          | tee report.md >>"$GITHUB_STEP_SUMMARY"
      # The token of a fork cannot comment; the job's summary has the same report.
      - name: Comment
        if: ${{ !cancelled() && hashFiles('report.md') != '' && github.event.pull_request.head.repo.full_name == github.repository }}
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.number }}
          MARKER: "<!-- gen regeneration report -->"
        # All workflows comment as the same user, so the marker identifies this one's comment.
        run: |
          { echo "$MARKER"; echo; cat report.md; } >comment.md
          issues=repos/$GITHUB_REPOSITORY/issues
          own=$(gh api --paginate "$issues/$NUMBER/comments" --jq \
            '.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id')
          if [[ -n $own ]]; then
            gh api --silent --method PATCH "$issues/comments/${own%%$'\n'*}" --field body=@comment.md
          else
            gh api --silent --method POST "$issues/$NUMBER/comments" --field body=@comment.md
          fi

  test:
    strategy:
      fail-fast: false
      matrix:
        cli: [terraform, tofu]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - if: matrix.cli == 'terraform'
        uses: hashicorp/setup-terraform@v4
        with:
          terraform_wrapper: false
      - if: matrix.cli == 'tofu'
        uses: opentofu/setup-opentofu@v2
        with:
          tofu_wrapper: false
      - run: rustup default 1.100.1
      - id: cache
        uses: actions/cache/restore@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cargo/git
            target
          key: cargo-1.100.1-${{ hashFiles('Cargo.toml', 'Cargo.lock') }}
          restore-keys: cargo-1.100.1-
      - env:
          CARGO_INCREMENTAL: 0
          CLI: ${{ matrix.cli }}
        run: TERRAFORM_BINARY=$(command -v "$CLI") cargo test --locked
      - if: github.event_name == 'push' && github.ref_type == 'branch' && matrix.cli == 'terraform' && steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cargo/git
            target
          key: ${{ steps.cache.outputs.cache-primary-key }}
