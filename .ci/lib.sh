# shellcheck shell=bash
# Sourced by `run`, `full` and `explore`: the environment of the tests, and steps that report their time.
set -euo pipefail
cd "$(dirname "$0")/.."

# A result must not depend on what the caller has set to repeat one test.
unset LIFECYCLE_TERRAFORM TERRAFORM_BINARY UPDATE OPTIMISED_TESTS TESTED_GEN
unset SEED DRAWS SEQUENCES HAZARDS MUTATIONS KEYS EPISODE PROPTEST_CASES
export PROPTEST_RNG_SEED=0
# Tests run in the folders of their crates.
[[ -z ${CORPUS:-} ]] || CORPUS=$(realpath -m "$CORPUS")
# Many tests wait for a retry or a poll.
export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$(($(nproc) * 3))}
# Terraform runs thousands of times, for a moment each. This spares it most of its garbage collections.
export GOGC=400
# A new file in the checkout would void the results.
export PYTHONDONTWRITEBYTECODE=1
# Gitea runs as another user, who may not be able to enter the checkout.
export TEST_SERVERS_CACHE=${TEST_SERVERS_CACHE:-${TMPDIR:-/tmp}/provider-gen-servers}
export "CARGO_TARGET_$(rustc --print host-tuple | tr 'a-z-' 'A-Z_')_RUNNER=$PWD/.ci/timed"

tools=$PWD/target/tools
PATH=$tools/bin:$PATH
scratch=$(mktemp -d)

finish() {
  [[ ! -f $scratch/times ]] || printf '\n== times\n%s\n%d s in all\n' "$(<"$scratch/times")" "$SECONDS"
  rm -rf "$scratch"
}
trap finish EXIT

# step NAME COMMAND...
step() {
  local status=0 TIMEFORMAT="%0R s (processor: %0U + %0S s)  $1"
  printf '\n== %s (after %d s)\n' "$1" "$SECONDS"
  # In a subshell, so that the time excludes steps in the background.
  (time "${@:2}" 2>&1) 2>>"$scratch/times" || status=$?
  ((status == 0)) || echo "FAILED: $1" >>"$scratch/times"
  return "$status"
}

# Prints a file without its comments and empty lines.
rows() { sed '/^#/d; /^$/d' "$1"; }

# random_run TEST SEED VARIABLE=COUNT
random_run() { env "SEED=$2" "PROPTEST_RNG_SEED=$2" "$3" .ci/selected --show-output "$1"; }
