#!/usr/bin/env bash
# Garage 2.2.0 (conda-forge), one node, SQLite. Admin API on PORT, RPC on PORT+1, S3 on PORT+2. No peers, discovery or tracing.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages garage=2.2.0
TOKEN=$(python3 -c 'import secrets; print(secrets.token_hex(16))')
cat >"$DATA/garage.toml" <<CONF
metadata_dir = "$DATA/meta"
data_dir = "$DATA/data"
db_engine = "sqlite"
replication_factor = 1
rpc_bind_addr = "127.0.0.1:$((PORT + 1))"
rpc_public_addr = "127.0.0.1:$((PORT + 1))"
rpc_secret = "$(python3 -c 'import secrets; print(secrets.token_hex(32))')"
[s3_api]
s3_region = "garage"
api_bind_addr = "127.0.0.1:$((PORT + 2))"
[admin]
api_bind_addr = "127.0.0.1:$PORT"
admin_token = "$TOKEN"
CONF
G=("$ROOT/bin/garage" -c "$DATA/garage.toml")
"${G[@]}" admin-api-schema > "$DATA/openapi.json"
spawn server "${G[@]}" server
wait_http "$URL/v2/GetClusterStatus" -H "Authorization: Bearer $TOKEN"
NODE=$("${G[@]}" node id -q | cut -d@ -f1)
{ "${G[@]}" layout assign -z here -c 1G "$NODE" && "${G[@]}" layout apply --version 1; } > "$DATA/setup.log" 2>&1
wait_http "$URL/health"
ready "OPENAPI_FILE=$DATA/openapi.json" "TOKEN=$TOKEN" "AUTH_HEADER=Authorization: Bearer $TOKEN"
