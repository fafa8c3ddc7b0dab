# shellcheck shell=bash
fetch_document
export RESOURCES="namespace config_map secret service_account service deployment"
KUBERNETES_CA_CERTIFICATE=$(<"$CA_FILE")
export KUBERNETES_TOKEN=$TOKEN KUBERNETES_CA_CERTIFICATE
