#!/usr/bin/env bash
# Unleash, with a PostgreSQL cluster of its own on PORT+1.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once npm_packages
token='*:*.tf-admin-0123456789abcdef0123456789abcdef'
cd "$DATA" || exit

find_initdb() { compgen -G '/usr/lib/postgresql/*/bin/initdb' | sort -V | tail -1; }
find_initdb >/dev/null || { apt-get update -qq; apt-get install -y -qq --no-install-recommends postgresql >&2; }
programs=$(dirname "$(find_initdb)")
as_postgres=(setpriv --reuid postgres --regid postgres --init-groups)
chmod 755 "$DATA"
install -d -o postgres "$DATA/postgres"
"${as_postgres[@]}" "$programs/initdb" -D "$DATA/postgres" -A trust -U postgres -E UTF8 --no-sync >&2
# stop.sh goes by the order of names, so `storage` outlives `server`.
spawn storage "${as_postgres[@]}" "$programs/postgres" -D "$DATA/postgres" -F -k '' -h 127.0.0.1 -p $((PORT + 1))
wait_until "$programs/createdb" -h 127.0.0.1 -p $((PORT + 1)) -U postgres unleash

cat > "$DATA/server.mjs" <<JS
import * as unleash from "$ROOT/node_modules/unleash-server/dist/lib/server-impl.js";
unleash.start({
  db: { ssl: false, host: '127.0.0.1', port: $((PORT+1)), database: 'unleash', user: 'postgres', password: 'x' },
  server: { host: '127.0.0.1', port: $PORT },
  enableOAS: true, versionCheck: { enable: false }, telemetry: false, checkVersion: false,
  authentication: { type: 'open-source', createAdminUser: true, initialAdminUser: { username: 'admin', password: 'unleash4all' },
    initApiTokens: [{ environment: '*', project: '*', secret: '$token', type: 'admin', tokenName: 'terraform' }] },
}).then(() => {
  // db-migrate leaves a listener that exits, and a background job fails if its flag has just been deleted.
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', console.error);
  console.log('ready');
}, e => { console.error(e); process.exit(1); });
JS
spawn server env NODE_ENV=production LOG_LEVEL=warn SEND_TELEMETRY=false CHECK_VERSION=false node "$DATA/server.mjs"
wait_http "$URL/health"
ready "OPENAPI_URL=$URL/docs/openapi.json" "AUTH_HEADER=Authorization: $token"
