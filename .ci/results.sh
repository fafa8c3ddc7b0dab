# shellcheck shell=bash
# Runs parts, and stores each one's result with the Git tree that it has tested.

results=$PWD/target/ci
# The option --step of .ci/full.
only_step=

# In a part: a step whose failure fails the part, and lets its other steps run.
check() {
  [[ $1 == *"$only_step"* ]] || return 0
  touch "${scratch:?}/has-checked"
  step "$@" || has_failed=true
}

# In a part: provides prerequisites, for `if needs …; then` or `needs … || return`. A missing one fails the part.
needs() {
  local prerequisite
  for prerequisite in "$@"; do
    "provide_$prerequisite" && continue
    echo "FAILED: the steps that need $prerequisite have not run" | tee -a "${scratch:?}/times"
    has_failed=true
    return 1
  done
}

# checks COMMAND... runs a function that calls `check` and `needs`, and fails if any of those has.
checks() (
  has_failed=false
  "$@" || has_failed=true
  ! $has_failed
)

steps_of() { checks "part_$1"; }

# Prints the id of a tree with the present files, committed or not.
working_tree() {
  local index
  index=$(mktemp -u "${scratch:?}/index.XXXXXX")
  cp -p "$(git rev-parse --git-path index)" "$index" && GIT_INDEX_FILE=$index git add --all && GIT_INDEX_FILE=$index git write-tree
}

# result_of PART TREE prints `passed`, `failed`, `outdated` or `pending`, and the details.
result_of() {
  local tree result
  [[ -f $results/$1.result ]] || { echo pending && return; }
  read -r tree result <"$results/$1.result"
  if [[ $tree == "$2" ]]; then echo "$result"; else echo "outdated: $result"; fi
}

# failed_tests LOG prints the first lines of each failed test's panic, for the summary: a log has thousands of lines.
failed_tests() {
  local test
  sed -n 's/^test \(.*\) \.\.\. FAILED$/\1/p' "$1" | while read -r test; do
    echo "FAILED: test $test"
    grep -F -m 1 -A 3 "thread '$test'" "$1" | cut -c 1-300 | sed 's/^/    /' || true
  done
}

run_part() {
  local part=$1 start=$SECONDS verdict=passed tree commit
  tree=$(working_tree) || return
  commit=$(git describe --always --dirty --exclude='*') || return
  mkdir -p "$results"
  rm -f "$results/$part.result"
  steps_of "$part" 2>&1 | tee "$results/$part.log" || verdict=failed
  [[ $verdict == passed ]] || failed_tests "$results/$part.log" >>"$scratch/times"
  echo "== the part $part has $verdict in $((SECONDS - start)) s"
  if [[ $(working_tree) != "$tree" ]]; then
    echo "Files changed while the part $part ran, so its result holds for neither version." >&2
    tree=none
  fi
  echo "$tree $verdict in $((SECONDS - start)) s on $commit (target/ci/$part.log)" >"$results/$part.result"
  [[ $verdict == passed ]]
}

# in_turn RUNNER PART...
in_turn() {
  local part status=0
  for part in "${@:2}"; do "$1" "$part" || status=1; done
  return "$status"
}

# beside "COMMAND" COMMAND... runs both at once, and prints the first one's output last.
beside() {
  local log job status=0
  log=$(mktemp "${scratch:?}/beside.XXXXXX")
  $1 >"$log" 2>&1 &
  job=$!
  "${@:2}" || status=1
  wait "$job" || status=1
  cat "$log"
  return "$status"
}

# run_parts PART... runs `servers`, which mostly waits, beside the others. `run` keeps the processors busy alone.
run_parts() {
  local part status=0 waiting=() busy=()
  for part in "$@"; do
    case $part in
    run) run_part run || status=1 ;;
    servers) waiting+=("$part") ;;
    *) busy+=("$part") ;;
    esac
  done
  if ((${#waiting[@]} > 0 && ${#busy[@]} > 0)); then
    beside "run_part servers" in_turn run_part "${busy[@]}" || status=1
  else
    in_turn run_part "${waiting[@]}" "${busy[@]}" || status=1
  fi
  return "$status"
}
