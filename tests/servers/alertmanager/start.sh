#!/usr/bin/env bash
# Prometheus Alertmanager, without a cluster or authentication.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages prometheus-alertmanager
# Debian's build reads its default template from this absolute path.
templates=/usr/share/prometheus/alertmanager
[[ -e $templates/default.tmpl ]] || install -D -m 644 -t "$templates" "$ROOT$templates"/*.tmpl
echo '{route: {receiver: none}, receivers: [{name: none}]}' >"$DATA/alertmanager.yml"
spawn server "$ROOT/usr/bin/prometheus-alertmanager" --config.file="$DATA/alertmanager.yml" \
  --storage.path="$DATA/store" --web.listen-address="127.0.0.1:$PORT" --cluster.listen-address=
wait_http "$URL/api/v2/status"
ready API_PREFIX=/api/v2
