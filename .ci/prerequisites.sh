# shellcheck shell=bash
# What a part can ask for with `needs`. Each function provides it, or says what is missing and fails.

# Two parts may ask at once.
provide_programs() { step "programs" flock .ci/install .ci/install "${tools:?}"; }

provide_root() {
  ((EUID == 0)) || { echo "This part installs software: run it as root on a disposable Debian 12 machine." >&2; return 1; }
}

provide_corpus() {
  [[ -d ${CORPUS:-}/specs ]] || { echo "Set CORPUS to the folder of third-party documents; see tests/corpus/README.md." >&2; return 1; }
}

provide_histories() {
  [[ -d ${CORPUS:-}/histories ]] || { echo "CORPUS needs a folder histories; see tests/corpus/README.md." >&2; return 1; }
}

provide_musl() { step "the target of a static gen" .ci/install-musl; }

provide_browser() {
  if ! command -v chromium >/dev/null && ((EUID == 0)); then
    step "Chromium" sh -c 'apt-get update --quiet && apt-get install --yes --quiet --no-install-recommends chromium'
  fi
  if ! command -v chromium >/dev/null || ! command -v npm >/dev/null; then
    echo "This part needs chromium and Node.js 26 on the PATH." >&2
    return 1
  fi
}

provide_cross_tools() { step "compilers and emulators for other platforms" .ci/cross/install; }

# The wrapper stays set for the tests, which call Cargo and would otherwise compile the workspace again.
provide_linted_tests() {
  unset OPTIMISED_TESTS TESTED_GEN
  [[ ${RUSTC_WORKSPACE_WRAPPER:-} != "$PWD/.ci/linting-rustc" ]] || return 0
  export RUSTC_WORKSPACE_WRAPPER=$PWD/.ci/linting-rustc GEN=${CARGO_TARGET_DIR:-target}/debug/gen
  step "clippy and build of the tests" cargo build --workspace --bins --tests --examples --keep-going
}

# The scripts run `gen` thousands of times, and the sweeps draw thousands of providers, so they share an optimised build.
provide_optimised_build() {
  unset RUSTC_WORKSPACE_WRAPPER
  GEN=$(realpath -m "${CARGO_TARGET_DIR:-target}/checked/gen")
  export GEN TESTED_GEN=$GEN OPTIMISED_TESTS=true
  step "optimised build of gen and the sweeps" cargo build --quiet --profile checked --workspace --bin gen --bin gen-runtime --test it
}
