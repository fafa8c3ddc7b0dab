# shellcheck shell=bash
# Sourced by each NAME/start.sh CACHE PORT DATA, which installs a server into CACHE and starts it on 127.0.0.1:PORT.
# Some also use the ports up to PORT+9. The empty folder DATA receives the state, *.log, *.pid and env.sh (URLs and credentials).
set -euo pipefail

fail() { printf '%s\n' "$*" >&2; exit 1; }

[[ $# == 3 ]] || fail "usage: $0 CACHE PORT DATA"
mkdir -p "$1" "$3"
HERE=$(realpath "$(dirname "$0")")
CACHE=$(realpath "$1") PORT=$2 DATA=$(realpath "$3")
URL=http://127.0.0.1:$PORT
ROOT=$CACHE/${HERE##*/}
[[ -z $(ls -A "$DATA") ]] || fail "$DATA is not empty"

# install_once COMMAND... fills ROOT, again only when the command or a lock file has changed.
install_once() (
  flock 9
  wanted=$({ echo "$*"; find "$HERE" -type f -name '*lock*' -exec cat {} +; } | sha256sum)
  if [[ -f $ROOT/.installed && $(<"$ROOT/.installed") == "$wanted" ]]; then return; fi
  rm -rf "$ROOT"
  mkdir "$ROOT"
  "$@" >&2
  echo "$wanted" >"$ROOT/.installed"
) 9>"$ROOT.lock"

# Unpacks Debian packages without installing them.
debian_packages() {
  mkdir -p "$DATA/packages/partial"
  local package download=(apt-get install -y -qq --no-install-recommends --download-only --reinstall
    -o Dir::Cache::archives="$DATA/packages" -o APT::Sandbox::User=root -o DPkg::Lock::Timeout=300 "$@")
  "${download[@]}" || { apt-get update -qq; "${download[@]}"; }
  for package in "$DATA"/packages/*.deb; do dpkg -x "$package" "$ROOT"; done
}

conda_packages() {
  command -v micromamba >/dev/null || fail "micromamba is needed to install $*"
  rmdir "$ROOT"
  micromamba create --quiet --yes --prefix "$ROOT" --override-channels -c conda-forge "$@"
}

python_packages() {
  python3 -m venv "$ROOT"
  "$ROOT/bin/pip" install -q uv
  "$ROOT/bin/uv" pip install -q --python "$ROOT/bin/python" --no-deps -r "$HERE/requirements.lock"
}

npm_packages() {
  cp "$HERE"/package*.json "$ROOT"
  (cd "$ROOT" && npm ci --omit=dev --ignore-scripts --no-audit --no-fund --loglevel=error)
}

# A migrated SQLite database is cached, so that later starts skip the migrations.
DATABASE=$DATA/server.db
restore_database() { [[ -f $ROOT/migrated.db ]] && cp "$ROOT/migrated.db" "$DATABASE"; }
save_database() {
  [[ ! -f $ROOT/migrated.db ]] || return 0
  python3 -c 'import sqlite3, sys
source, copy = map(sqlite3.connect, sys.argv[1:])
source.backup(copy)
copy.close()' "$DATABASE" "$ROOT/migrated.$$"
  mv "$ROOT/migrated.$$" "$ROOT/migrated.db"
}

# spawn NAME COMMAND... runs in a session of its own, so that stop.sh can end its children too.
spawn() {
  LOG=$DATA/$1.log
  setsid "${@:2}" >"$LOG" 2>&1 </dev/null &
  PID=$!
  echo "$PID" >"$DATA/$1.pid"
}

# wait_until COMMAND... fails if the process that was spawned last exits first, or after PATIENCE seconds.
wait_until() {
  local deadline=$((SECONDS + ${PATIENCE:-300}))
  until "$@" >/dev/null 2>&1; do
    kill -0 "$PID" 2>/dev/null || fail "the server exited: $(tail -20 "$LOG")"
    ((SECONDS < deadline)) || fail "the server is not ready: $(tail -20 "$LOG")"
    sleep 0.3
  done
}

wait_http() { wait_until curl -fsS --max-time 5 "$@"; }

# start_postgres DATABASE starts a cluster on PORT+1, which trusts the user postgres, and sets POSTGRES_URL.
start_postgres() {
  local programs as_postgres=(setpriv --reuid postgres --regid postgres --init-groups)
  cd "$DATA" || exit
  find_initdb >/dev/null || { apt-get update -qq; apt-get install -y -qq --no-install-recommends postgresql >&2; }
  programs=$(dirname "$(find_initdb)")
  chmod 755 "$DATA"
  install -d -o postgres "$DATA/postgres"
  "${as_postgres[@]}" "$programs/initdb" -D "$DATA/postgres" -A trust -U postgres -E UTF8 --no-sync >&2
  # stop.sh goes by the order of names, so `storage` outlives `server`.
  spawn storage "${as_postgres[@]}" "$programs/postgres" -D "$DATA/postgres" -F -N 400 -k '' -h 127.0.0.1 -p $((PORT + 1))
  wait_until "$programs/createdb" -h 127.0.0.1 -p $((PORT + 1)) -U postgres "$1"
  export POSTGRES_URL=postgres://postgres@127.0.0.1:$((PORT + 1))/$1
}
find_initdb() { compgen -G '/usr/lib/postgresql/*/bin/initdb' | sort -V | tail -1; }

# Prints one property of the JSON object on standard input.
property() { python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]])' "$1"; }

# ready KEY=VALUE...
ready() {
  local pair
  for pair in "BASE_URL=$URL" "$@"; do printf "%s='%s'\n" "${pair%%=*}" "${pair#*=}"; done | tee "$DATA/env.sh"
}
