#!/usr/bin/env bash
# Apache Superset 6 (PyPI), SQLite. POST /api/v1/security/login -> bearer JWT. OpenAPI 3.0 at /api/v1/_openapi.
# A private PostgreSQL at 127.0.0.1:(PORT+1) is the warehouse that Superset's databases and datasets point to.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
start_postgres wh
psql -q "$POSTGRES_URL" -c 'create table orders(id int, region text, at timestamp); create table fixture(id int, region text); create table sample(id int, region text); create table bystander(id int, region text)'
cat >"$DATA/superset_config.py" <<CONF
SECRET_KEY = 'not-a-secret-not-a-secret-not-a-secret-0123456789'
SQLALCHEMY_DATABASE_URI = 'sqlite:///$DATA/server.db'
WTF_CSRF_ENABLED = False
TALISMAN_ENABLED = False
FAB_ADD_SECURITY_API = True
PREVENT_UNSAFE_DB_CONNECTIONS = False
RATELIMIT_ENABLED = False
CONF
export PYTHONPATH="$DATA" SUPERSET_CONFIG_PATH="$DATA/superset_config.py" FLASK_APP=superset SUPERSET_HOME="$DATA/home"
if ! restore_database; then
  "$ROOT/bin/superset" db upgrade > "$DATA/migrate.log" 2>&1
  "$ROOT/bin/superset" fab create-admin --username admin --firstname A --lastname B --email admin@example.org --password admin-pw >> "$DATA/migrate.log" 2>&1
  "$ROOT/bin/superset" init >> "$DATA/migrate.log" 2>&1
  save_database
fi
spawn server "$ROOT/bin/superset" run -h 127.0.0.1 -p "$PORT" --with-threads
wait_http "$URL/health"
TOK=$(curl -fsS -H 'Content-Type: application/json' -d '{"username":"admin","password":"admin-pw","provider":"db","refresh":true}' "$URL/api/v1/security/login" | property access_token)
ready "OPENAPI_URL=$URL/api/v1/_openapi" "TOKEN_URL=$URL/api/v1/security/login" "USERNAME=admin" "PASSWORD=admin-pw" "WAREHOUSE_URI=postgresql://postgres:whpass123@127.0.0.1:$((PORT+1))/wh" "AUTH_HEADER=Authorization: Bearer $TOK"
