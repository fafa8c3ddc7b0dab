#!/usr/bin/env bash
# Kinto 26.5.0 (PyPI), memory storage, accounts plugin. HTTP basic auth. OpenAPI at /v1/__api__.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once python_packages
cat >"$DATA/kinto.ini" <<CONF
[server:main]
use = egg:waitress#main
host = 127.0.0.1
port = $PORT
[app:main]
use = egg:kinto
kinto.includes = kinto.plugins.default_bucket
                 kinto.plugins.accounts
kinto.storage_backend = kinto.core.storage.memory
kinto.cache_backend = kinto.core.cache.memory
kinto.permission_backend = kinto.core.permission.memory
kinto.userid_hmac_secret = not-a-secret
multiauth.policies = account
multiauth.policy.account.use = kinto.plugins.accounts.AccountsPolicy
kinto.account_create_principals = system.Everyone
kinto.account_write_principals = account:admin
kinto.bucket_create_principals = system.Authenticated
kinto.group_create_principals = system.Authenticated
kinto.http_host = 127.0.0.1:$PORT
[loggers]
keys = root
[handlers]
keys = console
[formatters]
keys = generic
[logger_root]
level = INFO
handlers = console
[handler_console]
class = StreamHandler
args = (sys.stderr,)
level = NOTSET
formatter = generic
[formatter_generic]
format = %(asctime)s %(levelname)s %(message)s
CONF
spawn server "$ROOT/bin/kinto" start --ini "$DATA/kinto.ini" --port "$PORT"
wait_http "$URL/v1/__heartbeat__"
curl -fsS -o /dev/null -X PUT -H 'Content-Type: application/json' -d '{"data":{"password":"s3cr3t"}}' "$URL/v1/accounts/admin"
URL+=/v1
ready "OPENAPI_URL=$URL/__api__" "AUTH_BASIC=admin:s3cr3t"
