#!/usr/bin/env bash
# Meilisearch, without analytics. This version does not serve its document.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages meilisearch=1.5.1
token=changeme-changeme
spawn server env -i -C "$DATA" "$ROOT/bin/meilisearch" --no-analytics --env production --http-addr "127.0.0.1:$PORT" \
  --master-key "$token" --max-indexing-memory 256Mb --max-indexing-threads 1
wait_http "$URL/version" -H "Authorization: Bearer $token"
ready "TOKEN=$token" "AUTH_HEADER=Authorization: Bearer $token"
