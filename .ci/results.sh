# shellcheck shell=bash
# Runs parts, and stores each one's result and log under the digest of its inputs.
# shellcheck source=.ci/digest.sh
. .ci/digest.sh

# .ci/parts.sh names them.
waiting_parts=()
results=$PWD/target/ci/results
# The exit code of a part that could not start.
unprepared=3

# result_of PART DIGEST prints `passed`, `failed`, `outdated` or `pending`, and the details.
result_of() {
  if [[ -f $results/$1/$2.result ]]; then
    cat "$results/$1/$2.result"
  elif compgen -G "$results/$1/*.result" >/dev/null; then
    echo "outdated (it ran on other inputs)"
  else
    echo pending
  fi
}

# In a part: a step whose failure fails the part, and lets its other steps run.
check() { step "$@" || has_failed=true; }

# In a part: ends it unless each of these prerequisites can be provided.
needs() {
  local prerequisite
  for prerequisite in "$@"; do "provide_$prerequisite" || exit "$unprepared"; done
}

steps_of() (
  has_failed=false
  "part_$1" && ! $has_failed
)

# store_result PART VERDICT SNAPSHOT stores it for each digest that is still that of the snapshot from before the run.
store_result() {
  local now scope before file
  now=$(snapshot_of_tree) || return
  for scope in change release; do
    before=$(digest "$3" "$1" "$scope") || return
    if [[ $(digest "$now" "$1" "$scope") != "$before" ]]; then
      [[ $scope == release ]] || echo "The inputs of the part $1 changed while it ran, so its result is not stored. Run it again." >&2
      return 0
    fi
    file=$results/$1/$before
    cp "$results/$1/last.log" "$file.log"
    echo "$2 (${file#"$PWD"/}.log)" >"$file.result"
  done
}

run_part() {
  local part=$1 start=$SECONDS status=0 verdict=passed before
  before=$(snapshot_of_tree) || return
  mkdir -p "$results/$part"
  steps_of "$part" 2>&1 | tee "$results/$part/last.log" || status=$?
  if ((status == unprepared)); then
    echo "The part $part lacks a prerequisite, and has not run." >&2
    return 1
  fi
  ((status == 0)) || verdict=failed
  echo "== the part $part has $verdict in $((SECONDS - start)) s"
  store_result "$part" "$verdict in $((SECONDS - start)) s" "$before" && [[ $verdict == passed ]]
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

# run_parts RUNNER PART... runs those that wait beside those that keep the processors busy.
run_parts() {
  local part waiting=() busy=()
  for part in "${@:2}"; do
    if [[ " ${waiting_parts[*]} " == *" $part "* ]]; then waiting+=("$part"); else busy+=("$part"); fi
  done
  if ((${#busy[@]} == 0)); then
    in_turn "$1" "${waiting[@]}"
  else
    beside "in_turn $1 ${waiting[*]}" in_turn "$1" "${busy[@]}"
  fi
}
