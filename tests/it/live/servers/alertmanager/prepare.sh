# shellcheck shell=bash
copy_document servers/alertmanager/openapi.yaml
export RESOURCES=silence
