#!/usr/bin/env bash
# Unleash, with a PostgreSQL cluster of its own on PORT+1.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once npm_packages
token='*:*.tf-admin-0123456789abcdef0123456789abcdef'
start_postgres unleash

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
