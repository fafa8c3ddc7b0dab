#!/usr/bin/env bash
# Prefect on SQLite. BASIC=user:password turns on basic authentication.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
export PREFECT_HOME=$DATA/home PREFECT_API_DATABASE_CONNECTION_URL=sqlite+aiosqlite:///$DATA/server.db
export PREFECT_SERVER_ANALYTICS_ENABLED=false DO_NOT_TRACK=1
export PREFECT_SERVER_UI_ENABLED=false PREFECT_LOGGING_SERVER_LEVEL=WARNING
[[ -z ${BASIC:-} ]] || export PREFECT_SERVER_API_AUTH_STRING=$BASIC
restore_database || true
spawn server "$ROOT/bin/prefect" server start --host 127.0.0.1 --port "$PORT" --no-services
wait_http "$URL/api/health" ${BASIC:+-u "$BASIC"}
save_database
ready API_PREFIX=/api "OPENAPI_URL=$URL/openapi.json"
