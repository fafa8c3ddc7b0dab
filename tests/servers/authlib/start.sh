#!/usr/bin/env bash
# A token endpoint for identity tokens, which Authlib and google-auth judge; see issuer.py.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
spawn server env -i AUTHLIB_INSECURE_TRANSPORT=1 "$ROOT/bin/python" "$HERE/issuer.py" "$PORT" "$DATA"
wait_http "$URL/"
ready "TOKEN_URL=$URL/token"
