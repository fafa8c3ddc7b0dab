#!/usr/bin/env bash
# Apache with MD5 digest authentication in front of the URL in BACKEND. Nonces below /brief/ expire after a second.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages apache2-bin
export LD_LIBRARY_PATH=$ROOT/usr/lib/$HOSTTYPE-linux-gnu
username=ann password=changeme
secret=$(printf %s "$username:api:$password" | md5sum)
echo "$username:api:${secret%% *}" >"$DATA/users"
# Its workers do not run as root.
chmod a+rX "$DATA" "$DATA/users"
for module in mpm_event authn_core authn_file authz_core authz_user auth_digest proxy proxy_http; do
  echo "LoadModule ${module}_module $ROOT/usr/lib/apache2/modules/mod_$module.so"
done >"$DATA/httpd.conf"
cat >>"$DATA/httpd.conf" <<CONF
ServerName 127.0.0.1
Listen 127.0.0.1:$PORT
User nobody
Group nogroup
DefaultRuntimeDir $DATA
PidFile $DATA/httpd.id
ErrorLog $DATA/error.log
CustomLog $DATA/access.log "%>s %m %U %{WWW-Authenticate}o"
ProxyPass /brief/ ${BACKEND:?}/
ProxyPass / $BACKEND/
<Location />
  AuthType Digest
  AuthName api
  AuthUserFile $DATA/users
  Require valid-user
</Location>
<Location /brief/>
  AuthDigestNonceLifetime 1
  AuthName api
</Location>
CONF
spawn server "$ROOT/usr/sbin/apache2" -d "$DATA" -f "$DATA/httpd.conf" -DFOREGROUND
wait_until curl -sS --max-time 5 "$URL/ready"
ready "USERNAME=$username" "PASSWORD=$password"
