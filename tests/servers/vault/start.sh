#!/usr/bin/env bash
# Vault in development mode: in memory, unsealed, KV version 2 at secret/, AppRole at auth/approle/. Uses PORT+1.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages vault=1.21.4
token=changeme
spawn server env -i HOME="$DATA" CHECKPOINT_DISABLE=1 OPTOUT_LICENSE_REPORTING=true AWS_EC2_METADATA_DISABLED=true \
  "$ROOT/bin/vault" server -dev -dev-no-store-token -dev-root-token-id="$token" -dev-listen-address="127.0.0.1:$PORT"
wait_http "$URL/v1/secret/config" -H "X-Vault-Token: $token"
# The document only has the paths of what is mounted.
curl -fsS -H "X-Vault-Token: $token" -d '{"type":"approle"}' "$URL/v1/sys/auth/approle"
ready API_PREFIX=/v1 "OPENAPI_URL=$URL/v1/sys/internal/specs/openapi?generic_mount_paths=true" "TOKEN=$token" \
  "AUTH_HEADER=X-Vault-Token: $token"
