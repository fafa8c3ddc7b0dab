# shellcheck shell=bash
# Runs a part, and stores its result and its log under a digest of the files that it depends on.

results=$PWD/target/ci/results
# The exit code of a part that could not start.
unprepared=3
# Other Markdown files are templates, goldens or fixtures.
prose=(':(glob)*.md' 'docs/*.md' docs/images ':(glob)*/README.md' ':(glob)tests/*/README.md' generator/lower/rules.md)

# Prints the digest of the working tree, committed or not. It leaves out the prose that the part does not read.
digest() (
  index=$(git rev-parse --git-path index) || exit
  GIT_INDEX_FILE=$(mktemp -u "${scratch:?}/index.XXXXXX")
  export GIT_INDEX_FILE
  cp -p "$index" "$GIT_INDEX_FILE" && git add --all || exit
  mapfile -t pages < <(prose_read_by "$1")
  {
    git ls-files --stage | grep -vxFf <(git ls-files --stage -- "${prose[@]}")
    ((${#pages[@]} == 0)) || git ls-files --stage -- "${pages[@]}"
  } | sha256sum | cut -c 1-16
)

# Prints `passed`, `failed`, `outdated` or `pending`, and the details.
result_of() {
  local file
  file=$results/$1/$(digest "$1").result || return
  if [[ -f $file ]]; then
    cat "$file"
  elif compgen -G "$results/$1/*.result" >/dev/null; then
    echo "outdated (it ran on other code)"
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

run_part() {
  local part=$1 start=$SECONDS status=0 verdict=passed before file
  before=$(digest "$part") || return
  file=$results/$part/$before
  mkdir -p "$results/$part"
  steps_of "$part" 2>&1 | tee "$file.partial.log" || status=$?
  if ((status == unprepared)); then
    echo "The part $part lacks a prerequisite, and has not run." >&2
    return 1
  fi
  ((status == 0)) || verdict=failed
  if [[ $(digest "$part") != "$before" ]]; then
    echo "The part $part has $verdict, but files changed while it ran, so that is not stored. Run it again." >&2
    return "$status"
  fi
  mv "$file.partial.log" "$file.log"
  echo "$verdict in $((SECONDS - start)) s (${file#"$PWD"/}.log)" >"$file.result"
  [[ $verdict == passed ]]
}
