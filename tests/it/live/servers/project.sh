# shellcheck shell=bash
# Source it with SERVER and DATA, the folder of that running server, in an empty folder. That receives the document, the
# mapping and the overrides. LIVE_URL, RESOURCES and the provider's credentials are exported.
own=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=/dev/null
. "$DATA/env.sh"
export LIVE_URL=$BASE_URL${API_PREFIX:-}

request() { curl -fsS ${AUTH_HEADER:+-H "$AUTH_HEADER"} ${CA_FILE:+--cacert "$CA_FILE"} "$@"; }
fetch_document() { request -o document "$OPENAPI_URL"; }
copy_document() { cp "${CORPUS:?see tests/corpus/README.md}/$1" document; }
# send METHOD PATH [BODY]
send() { request -X "$1" -H 'Content-Type: application/json' ${3:+-d "$3"} "$LIVE_URL$2"; }

cp "$own/$SERVER"/*.yaml .
# shellcheck source=/dev/null
. "$own/$SERVER/prepare.sh" >/dev/null
