#!/usr/bin/env bash
# PowerDNS on SQLite: the API on PORT, DNS on PORT+1. API_KEY sets the key.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages pdns-server pdns-backend-sqlite3 sqlite3
key=${API_KEY:-changeme}
export LD_LIBRARY_PATH=$ROOT/usr/lib/$HOSTTYPE-linux-gnu
"$ROOT/usr/bin/sqlite3" "$DATA/pdns.sqlite3" <"$ROOT/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql"
mkdir -p "$DATA/run" "$DATA/conf"
cat > "$DATA/conf/pdns.conf" <<CONF
launch=gsqlite3
gsqlite3-database=$DATA/pdns.sqlite3
gsqlite3-dnssec=yes
module-dir=$LD_LIBRARY_PATH/pdns
socket-dir=$DATA/run
local-address=127.0.0.1
local-port=$((PORT+1))
api=yes
api-key=$key
webserver=yes
webserver-address=127.0.0.1
webserver-port=$PORT
webserver-allow-from=127.0.0.1
daemon=no
guardian=no
zone-cache-refresh-interval=0
security-poll-suffix=
CONF
spawn server "$ROOT/usr/sbin/pdns_server" --config-dir="$DATA/conf"
wait_http "$URL/api/v1/servers/localhost" -H "X-API-Key: $key"
ready API_PREFIX=/api/v1 "OPENAPI_URL=$URL/api/docs" "AUTH_HEADER=X-API-Key: $key"
