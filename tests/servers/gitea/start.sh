#!/usr/bin/env bash
# Gitea on SQLite, without SSH, mail, cron jobs or mirrors. Webhooks reach only loopback.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages gitea=1.25.5
work=$DATA/work password=changeme-1234
mkdir "$work"
cat >"$work/app.ini" <<CONF
RUN_MODE = prod
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = $PORT
DOMAIN = 127.0.0.1
ROOT_URL = $URL/
OFFLINE_MODE = true
START_SSH_SERVER = false
SSH_CREATE_AUTHORIZED_KEYS_FILE = false
[database]
DB_TYPE = sqlite3
PATH = $work/gitea.db
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
PASSWORD_CHECK_PWN = false
[cron]
ENABLED = false
[cron.update_checker]
ENABLED = false
[mirror]
ENABLED = false
[repository]
DISABLE_MIGRATIONS = true
[webhook]
ALLOWED_HOST_LIST = loopback
[openid]
ENABLE_OPENID_SIGNIN = false
[indexer]
ISSUE_INDEXER_TYPE = db
CONF

# Gitea refuses to run as root.
user=$(id -un) as=()
if ((EUID == 0)); then
  user=nobody
  as=(setpriv --reuid=nobody --regid="$(id -g nobody)" --clear-groups)
  chmod 755 "$DATA"
  chown -R nobody "$work"
  "${as[@]}" test -x "$ROOT/bin/gitea" || fail "the user nobody cannot enter $ROOT: use another CACHE, such as one in /var/tmp"
fi
gitea=("${as[@]}" env -i -C "$work" HOME="$work" USER="$user" PATH="$ROOT/bin:$PATH"
  "$ROOT/bin/gitea" --work-path "$work" --config "$work/app.ini")
{
  "${gitea[@]}" migrate &&
    "${gitea[@]}" admin user create --admin --username boss --password "$password" --email boss@example.com \
      --must-change-password=false
} >"$DATA/setup.log" 2>&1 || fail "the setup failed: $(tail -20 "$DATA/setup.log")"
token=$("${gitea[@]}" admin user generate-access-token --username boss --scopes all --raw | tail -1)
spawn server "${gitea[@]}" web
wait_http "$URL/api/v1/user" -H "Authorization: token $token"
ready API_PREFIX=/api/v1 "OPENAPI_URL=$URL/swagger.v1.json" "TOKEN=$token" "AUTH_HEADER=Authorization: token $token" \
  "BASIC=boss:$password"
