#!/usr/bin/env bash
# install.sh CACHE NAME VERSION installs an official provider from conda-forge, and prints its filesystem mirror.
set -euo pipefail
[[ $# == 3 ]] || { echo "usage: $0 CACHE NAME VERSION" >&2; exit 2; }
mkdir -p "$1"
root=$(realpath "$1")/terraform-provider-$2-$3

exec 9>"$root.lock"
flock 9
if [[ ! -f $root/.installed ]]; then
  rm -rf "$root"
  micromamba create --quiet --yes --prefix "$root" --override-channels -c conda-forge --no-deps "terraform-provider-$2=$3" >&2
  touch "$root/.installed"
fi
echo "$root/plugins"
