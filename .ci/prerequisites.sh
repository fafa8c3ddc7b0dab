# shellcheck shell=bash
# What a part can ask for with `needs`. Each function provides it, or says what is missing and fails.

provide_programs() {
  [[ -z ${has_programs:-} ]] || return 0
  step "programs" .ci/install "${tools:?}"
}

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

# The wrapper stays set for the tests, which call Cargo and would otherwise compile the workspace again.
provide_linted_tests() {
  [[ ${RUSTC_WORKSPACE_WRAPPER:-} != "$PWD/.ci/linting-rustc" ]] || return 0
  export RUSTC_WORKSPACE_WRAPPER=$PWD/.ci/linting-rustc GEN=${CARGO_TARGET_DIR:-target}/debug/gen
  step "clippy and build of the tests" cargo build --workspace --bins --tests --examples --keep-going
}

# The scripts run `gen` thousands of times, so they get the build that users install.
provide_optimised_gen() {
  export GEN=${CARGO_TARGET_DIR:-target}/release/gen
  step "build of an optimised gen" cargo build --quiet --release --package generator
}
