# shellcheck shell=bash
cp "$SHARED/servers/airflow/openapi.json" document
export RESOURCES="pool variable connection"
export AIRFLOW_USERNAME=$USERNAME AIRFLOW_PASSWORD=$PASSWORD
