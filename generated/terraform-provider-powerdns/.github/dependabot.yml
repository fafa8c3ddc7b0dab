# This file is yours: `gen provider` wrote it once. To get no pull requests, set `open-pull-requests-limit: 0` in each entry.
version: 2
updates:
  # `gen provider` keeps Cargo.lock, so fixes in the SDK's dependencies arrive this way.
  - package-ecosystem: cargo
    directory: /
    schedule:
      interval: monthly
    # The SDK and its manifests must be those of the gen that generated the crate.
    versioning-strategy: lockfile-only
    ignore:
      - dependency-name: tfsdk*
      - dependency-name: tfplugin6
      - dependency-name: openapi-mock
    # Nearly all dependencies are indirect.
    allow:
      - dependency-type: all
    groups:
      crates:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
