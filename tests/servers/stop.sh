#!/usr/bin/env bash
# Stops the processes that a start.sh recorded in DATA. The state and the logs stay.
set -euo pipefail
shopt -s nullglob
data=$(realpath "${1:?usage: stop.sh DATA}")

for file in "$data"/*.pid; do
  group=-$(<"$file")
  kill -TERM -- "$group" 2>/dev/null || true
  for _ in {1..100}; do
    kill -0 -- "$group" 2>/dev/null || break
    sleep 0.1
  done
  kill -KILL -- "$group" 2>/dev/null || true
  rm "$file"
done

# LXD leaves mounts in its state folder.
awk -v folder="$data/lxd/" 'index($2, folder) == 1 { print $2 }' /proc/mounts | sort -r | xargs -r -n1 umount -l
