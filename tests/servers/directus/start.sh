#!/usr/bin/env bash
# Directus 11 (npm, Express) on a private PostgreSQL at 127.0.0.1:(PORT+1). Bearer token; OpenAPI 3.0 at /server/specs/oas.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

TOKEN=admin-token-not-a-secret
# Install scripts do not run, so package.json picks an isolated-vm that ships binaries for Node.js 26.
install_once npm_packages
start_postgres directus
mkdir -p "$DATA"/{uploads,extensions}
export HOST=127.0.0.1 PORT PUBLIC_URL="$URL" SECRET=not-a-secret-not-a-secret-0123456789 DB_CLIENT=pg DB_CONNECTION_STRING="$POSTGRES_URL" \
  ADMIN_EMAIL=admin@example.com ADMIN_PASSWORD=admin-pw-12345 ADMIN_TOKEN=$TOKEN SERVE_APP=false PRESSURE_LIMITER_ENABLED=false LOG_STYLE=raw \
  TELEMETRY=false TELEMETRY_URL=http://telemetry.invalid COMPLIANCE_URL=http://compliance.invalid MARKETPLACE_REGISTRY=http://registry.invalid \
  AI_ENABLED=false MCP_ENABLED=false EMAIL_VERIFY_SETUP=false EMAIL_TRANSPORT=smtp EMAIL_SMTP_HOST=mail.invalid
CLI="$ROOT/node_modules/@directus/api/dist/cli/run.js"  # the `directus` command would first ask npm for updates
node "$CLI" bootstrap > "$DATA/bootstrap.log" 2>&1 || fail "the setup failed: $(tail -5 "$DATA/bootstrap.log")"
spawn server node "$CLI" start
wait_http "$URL/users/me" -H "Authorization: Bearer $TOKEN"
ready "OPENAPI_URL=$URL/server/specs/oas" "AUTH_HEADER=Authorization: Bearer $TOKEN"
