#!/usr/bin/env bash
# Airflow's API server on SQLite. POST /auth/token exchanges the login for a bearer token.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
echo '{"admin": "admin-pw"}' >"$DATA/passwords.json"
mkdir "$DATA/dags"
key=$(head -c 32 /dev/urandom | base64 | tr +/ -_)
export AIRFLOW_HOME=$DATA AIRFLOW__CORE__DAGS_FOLDER=$DATA/dags AIRFLOW__CORE__LOAD_EXAMPLES=False
export AIRFLOW__DATABASE__SQL_ALCHEMY_CONN=sqlite:///$DATA/server.db AIRFLOW__CORE__EXECUTOR=LocalExecutor
export AIRFLOW__CORE__SIMPLE_AUTH_MANAGER_USERS=admin:admin
export AIRFLOW__CORE__SIMPLE_AUTH_MANAGER_PASSWORDS_FILE=$DATA/passwords.json
export AIRFLOW__API_AUTH__JWT_SECRET=$key$key AIRFLOW__API__SECRET_KEY=$key AIRFLOW__CORE__FERNET_KEY=$key
export AIRFLOW__USAGE_DATA_COLLECTION__ENABLED=False AIRFLOW__LOGGING__LOGGING_LEVEL=WARNING
restore_database || "$ROOT/bin/airflow" db migrate >&2
save_database
spawn server "$ROOT/bin/airflow" api-server --host 127.0.0.1 --port "$PORT" --workers 1
wait_http "$URL/api/v2/version"
ready "OPENAPI_URL=$URL/openapi.json" USERNAME=admin PASSWORD=admin-pw
