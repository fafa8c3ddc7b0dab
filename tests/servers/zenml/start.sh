#!/usr/bin/env bash
# ZenML server (PyPI zenml[server]), SQLite. OAuth2 password flow -> bearer JWT. OpenAPI at /openapi.json (3.1).
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
fresh=
restore_database || fresh=1
spawn server env ZENML_CONFIG_PATH="$DATA/cfg" ZENML_ANALYTICS_OPT_IN=false ZENML_DISABLE_DATABASE_MIGRATION=false AUTO_OPEN_DASHBOARD=false \
  ZENML_STORE_TYPE=sql ZENML_STORE_URL="sqlite:///$DATABASE" ZENML_SERVER_DEPLOYMENT_TYPE=other ZENML_SERVER_AUTO_ACTIVATE=false \
  ZENML_SERVER_JWT_SECRET_KEY=0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef ZENML_LOGGING_VERBOSITY=WARN \
  ZENML_LOCAL_STORES_PATH="$DATA/local" ZENML_SERVER_SECURE_HEADERS_SERVER=no ZENML_SERVER_LOGIN_RATE_LIMIT_ENABLED=false \
  "$ROOT/bin/uvicorn" zenml.zen_server.zen_server_api:app --host 127.0.0.1 --port "$PORT" --log-level warning
wait_http "$URL/health"
[[ -z $fresh ]] || curl -fsS -o /dev/null -X PUT -H 'Content-Type: application/json' -d '{"admin_username":"admin","admin_password":"Passw0rd.x"}' "$URL/api/v1/activate"
TOK=$(curl -fsS -d 'grant_type=password&username=admin&password=Passw0rd.x' "$URL/api/v1/login" | property access_token)
save_database
document=$URL/openapi.json
URL+=/api/v1
ready "OPENAPI_URL=$document" "TOKEN_URL=$URL/login" "USERNAME=admin" "PASSWORD=Passw0rd.x" "AUTH_HEADER=Authorization: Bearer $TOK"
