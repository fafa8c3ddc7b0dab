# shellcheck shell=bash
fetch_document
export RESOURCES="policy_acl mount auth auth_app_role data identity_group"
export VAULT_TOKEN=$TOKEN
