# shellcheck shell=bash
copy_document servers/airflow/openapi.json
export RESOURCES="pool variable connection"
export AIRFLOW_USERNAME=$USERNAME AIRFLOW_PASSWORD=$PASSWORD
