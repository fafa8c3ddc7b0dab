#!/usr/bin/env bash
# Label Studio (PyPI, Django REST framework) on SQLite. "Authorization: Token ..."; OpenAPI 3.0 at /docs/api/schema/json/.
# A stub at 127.0.0.1:(PORT+1) answers 200 to everything: the server checks an ML backend before it stores it.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

TOKEN=0123456789abcdef0123456789abcdef01234567
install_once python_packages
mkdir -p "$DATA/store" "$DATA/files"/{a,b,c}
spawn stub python3 -c '
import http.server, sys
class Stub(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        self.send_response(200); self.send_header("Content-Type", "application/json"); self.end_headers()
        self.wfile.write(b"{\"status\": \"UP\", \"model_version\": \"1\"}")
    do_POST = do_GET
http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Stub).serve_forever()' $((PORT+1))
DATABASE=$DATA/store/label_studio.sqlite3
restore_database || true
cd "$DATA" || exit
# No analytics, crash reports or version check. Webhooks and backends may be on loopback, as the stub is.
spawn server env HOME="$DATA" LABEL_STUDIO_BASE_DATA_DIR="$DATA/store" COLLECT_ANALYTICS=false LATEST_VERSION_CHECK=false SENTRY_DSN= FRONTEND_SENTRY_DSN= \
  FEATURE_FLAGS_OFFLINE=true AWS_EC2_METADATA_DISABLED=true SSRF_PROTECTION_ENABLED=false ML_BLOCK_LOCAL_IP=false LOG_LEVEL=WARNING \
  LOCAL_FILES_SERVING_ENABLED=true LOCAL_FILES_DOCUMENT_ROOT="$DATA/files" LABEL_STUDIO_ENABLE_LEGACY_API_TOKEN=true \
  "$ROOT/bin/label-studio" start --no-browser --internal-host 127.0.0.1 --port "$PORT" \
  --username admin@example.invalid --password admin-pw-12345 --user-token "$TOKEN" --enable-legacy-api-token
PATIENCE=900 wait_http "$URL/api/projects/" -H "Authorization: Token $TOKEN"
save_database
ready "OPENAPI_URL=$URL/docs/api/schema/json/" "AUTH_HEADER=Authorization: Token $TOKEN" \
  "STUB_URL=http://127.0.0.1:$((PORT+1))" "FILES=$DATA/files"
