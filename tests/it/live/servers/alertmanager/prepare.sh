# shellcheck shell=bash
cp "$SHARED/servers/alertmanager/openapi.yaml" document
export RESOURCES=silence
