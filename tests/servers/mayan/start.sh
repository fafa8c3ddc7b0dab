#!/usr/bin/env bash
# Mayan EDMS 4.12.2 (PyPI, Django REST framework) on SQLite, tasks inline. "Authorization: Token ..."; OpenAPI 3.0 at /api/swagger.json.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
unset PYTHONDONTWRITEBYTECODE
export HOME=$DATA MAYAN_MEDIA_ROOT=$DATA/media MAYAN_REST_API_THROTTLING_ENABLED=false MAYAN_SECRET_KEY=not-a-secret TOKEN=0123456789abcdef0123456789abcdef01234567
mkdir -p "$DATA/media/system"; cp "$HERE/serve.py" "$HERE/local_settings.py" "$DATA"
DATABASE=$DATA/media/db.sqlite3
fresh=
restore_database || fresh=1
spawn server env FRESH="$fresh" "$ROOT/bin/python" "$DATA/serve.py" "$PORT"
PATIENCE=1800 wait_http "$URL/api/v4/groups/" -H "Authorization: Token $TOKEN"
save_database
ready "OPENAPI_URL=$URL/api/swagger.json" "TOKEN=$TOKEN"
