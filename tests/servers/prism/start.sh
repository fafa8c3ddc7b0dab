#!/usr/bin/env bash
# Prism, a proxy for the URL in UPSTREAM that logs violations of the document in SPEC.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

: "${SPEC:?}" "${UPSTREAM:?}"
install_once npm_packages
spawn server "$ROOT/node_modules/.bin/prism" proxy -h 127.0.0.1 -p "$PORT" "$SPEC" "$UPSTREAM"
wait_until grep -q 'Prism is listening' "$LOG"
ready "UPSTREAM=$UPSTREAM"
