#!/usr/bin/env bash
# dstack 0.22.5 (PyPI), SQLite, no backends and no background processing, so it calls nothing. Bearer token. OpenAPI at /openapi.json.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
export HOME=$DATA DSTACK_SERVER_DIR=$DATA/server DSTACK_SERVER_ADMIN_TOKEN=not-a-secret-admin-token DSTACK_SERVER_CONFIG_DISABLED=1 \
  DSTACK_SERVER_BACKGROUND_PROCESSING_DISABLED=1 DSTACK_DEFAULT_CREDS_DISABLED=1 DSTACK_DO_NOT_UPDATE_DEFAULT_PROJECT=1 DSTACK_SERVER_SSH_POOL_DISABLED=1
unset PYTHONDONTWRITEBYTECODE
export GIT_ALLOW_PROTOCOL=file  # a project's templates_repo is checked by `git ls-remote`: keep that on this machine
mkdir -p "$DATA/server/data"
DATABASE=$DATA/server/data/sqlite.db
restore_database || true
export DSTACK_SERVER_PORT=$PORT
spawn server "$ROOT/bin/uvicorn" dstack._internal.server.main:app --host 127.0.0.1 --port "$PORT"  # not `dstack server`, which checks for updates
PATIENCE=400 wait_http "$URL/healthcheck"
save_database
ready "OPENAPI_URL=$URL/openapi.json" "TOKEN=$DSTACK_SERVER_ADMIN_TOKEN"
