# shellcheck shell=bash
# The files on which a part's result depends, by .ci/inputs, and their digest.

# pathspecs NAME prints those of a part or a group, one on each line.
pathspecs() {
  local word
  rows .ci/inputs | awk -v name="$1" '$1 == name { for (at = 2; at <= NF; at++) print $at }' | while read -r word; do
    if [[ $word == @* ]]; then pathspecs "$word"; else echo "$word"; fi
  done
}

# The groups whose files count only for the parts that name them. For a release, every part depends on all code.
selective_groups() {
  if [[ $1 == release ]]; then echo @prose; else rows .ci/inputs | awk '$1 ~ /^@/ && !seen[$1]++ { print $1 }'; fi
}

# input_files PART change|release prints the index's entries of the part's inputs.
input_files() {
  local own unlisted
  mapfile -t own < <(pathspecs "$1")
  ((${#own[@]} > 0)) || { echo ".ci/inputs has no line for the part $1; add one" >&2; return 1; }
  mapfile -t unlisted < <(for group in $(selective_groups "$2"); do pathspecs "$group"; done | sed -E 's/^:\(/:(exclude,/; t; s/^/:(exclude)/')
  { git ls-files --stage -- "${own[@]}" && git ls-files --stage -- . "${unlisted[@]}"; } | LC_ALL=C sort -u
}

# A snapshot is the path of a temporary Git index. This one has the working tree, committed or not.
snapshot_of_tree() {
  local index
  index=$(mktemp -u "${scratch:?}/index.XXXXXX")
  cp -p "$(git rev-parse --git-path index)" "$index" && GIT_INDEX_FILE=$index git add --all && echo "$index"
}

snapshot_of_commit() {
  local index
  index=$(mktemp -u "${scratch:?}/index.XXXXXX")
  GIT_INDEX_FILE=$index git read-tree "$1" && echo "$index"
}

# digest SNAPSHOT PART change|release
digest() {
  local files
  files=$(GIT_INDEX_FILE=$1 input_files "$2" "$3") || return
  sha256sum <<<"$files" | cut -c 1-16
}
