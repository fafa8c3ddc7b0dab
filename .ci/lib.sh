# shellcheck shell=bash
# Sourced by `run` and `full`: the environment of the tests, and steps that report their time.
set -euo pipefail
cd "$(dirname "$0")/.."

unset LIFECYCLE_TERRAFORM TERRAFORM_BINARY UPDATE
# Tests run in the folders of their crates.
[[ -z ${CORPUS:-} ]] || CORPUS=$(realpath -e "$CORPUS")
# Many tests wait for a retry or a poll.
export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$(($(nproc) * 3))}
# Terraform runs thousands of times, for a moment each. This spares it most of its garbage collections.
export GOGC=400
# Gitea runs as another user, who may not be able to enter the checkout.
export TEST_SERVERS_CACHE=${TEST_SERVERS_CACHE:-${TMPDIR:-/tmp}/provider-gen-servers}
export "CARGO_TARGET_$(rustc --print host-tuple | tr 'a-z-' 'A-Z_')_RUNNER=$PWD/.ci/timed"

tools=$PWD/target/tools logs=$PWD/target/ci
PATH=$tools/bin:$PATH
rm -rf "$logs"
mkdir -p "$logs"
trap 'printf "\n== times\n"; cat "$logs/times"; echo "$SECONDS s in all"' EXIT

# step NAME COMMAND...
step() {
  local status=0 TIMEFORMAT="%0R s (processor: %0U + %0S s)  $1"
  printf '\n== %s (after %d s)\n' "$1" "$SECONDS"
  # In a subshell, so that the time excludes steps in the background.
  (time "${@:2}" 2>&1) 2>>"$logs/times" || status=$?
  ((status == 0)) || echo "FAILED: $1" >>"$logs/times"
  return "$status"
}

# Prints the filters in .ci/slow.
slow_tests() { sed '/^#/d; /^$/d' .ci/slow; }

# Prints the tests whose reason names the corpus. `--list` gives no reasons, so it selects the ignored tests without running them.
corpus_tests() {
  local names
  mapfile -t names < <(cargo test --workspace --tests -- --list --ignored 2>/dev/null | sed -n 's/: test$//p')
  cargo test --workspace --tests -- --exact "${names[@]}" 2>/dev/null | sed -n 's/^test \([^ ]*\) .* ignored, .*the corpus.*/\1/p' | grep .
}
