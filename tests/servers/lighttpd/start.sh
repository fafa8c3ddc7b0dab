#!/usr/bin/env bash
# lighttpd with SHA-256 digest authentication, which Apache lacks, in front of the loopback URL in BACKEND.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages lighttpd
export LD_LIBRARY_PATH=$ROOT/usr/lib/$HOSTTYPE-linux-gnu
username=zoë password=changeme backend=${BACKEND:?}
echo "$username:$password" >"$DATA/users"
cat >"$DATA/lighttpd.conf" <<CONF
server.modules = ("mod_auth", "mod_authn_file", "mod_proxy")
server.bind = "127.0.0.1"
server.port = $PORT
server.document-root = "$DATA"
server.upload-dirs = ("$DATA")
auth.backend = "plain"
auth.backend.plain.userfile = "$DATA/users"
auth.require = ("/" => ("method" => "digest", "algorithm" => "SHA-256", "realm" => "api", "require" => "valid-user"))
proxy.server = ("" => (("host" => "127.0.0.1", "port" => ${backend##*:})))
CONF
spawn server "$ROOT/usr/sbin/lighttpd" -D -f "$DATA/lighttpd.conf" -m "$ROOT/usr/lib/lighttpd"
wait_until curl -sS --max-time 5 "$URL/ready"
ready "USERNAME=$username" "PASSWORD=$password"
