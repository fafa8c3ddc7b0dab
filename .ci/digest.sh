# shellcheck shell=bash
# The files on which a part's result depends, by .ci/inputs, and their digest.

# pathspecs PATTERN prints those of the parts or groups whose name matches, one on each line. A group stands above its uses.
pathspecs() {
  awk -v pattern="^$1\$" '
    /^#/ { next }
    { for (at = 2; at <= NF; at++) paths[$1] = paths[$1] ($at ~ /^@/ ? paths[$at] : $at "\n") }
    END { for (name in paths) if (name ~ pattern) printf "%s", paths[name] }' .ci/inputs
}

# input_files PART change|release prints the index's entries of the part's own inputs, and of the files that count for all.
# Those are the files outside every group, and for a release all but prose.
input_files() {
  local own others groups='@.*'
  [[ $2 != release ]] || groups=@prose
  mapfile -t own < <(pathspecs "$1")
  ((${#own[@]} > 0)) || { echo ".ci/inputs has no line for the part $1; add one" >&2; return 1; }
  mapfile -t others < <(pathspecs "$groups" | sed -E 's/^:\(/:(exclude,/; t; s/^/:(exclude)/')
  git ls-files --stage -- "${own[@]}" && git ls-files --stage -- . "${others[@]}"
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
