#!/usr/bin/env bash
# A gateway in front of the URL in BACKEND that verifies signatures with botocore and PyJWT; see gateway.py.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
secret=changeme
spawn server env -i "$ROOT/bin/python" "$HERE/gateway.py" "$PORT" "$DATA" "${BACKEND:?}" "$secret"
wait_http "$URL/issuer/.well-known/openid-configuration"
ready "SECRET=$secret"
