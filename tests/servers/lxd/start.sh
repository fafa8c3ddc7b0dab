#!/usr/bin/env bash
# LXD as root: HTTP without authentication on PORT, HTTPS with a client certificate on PORT+1.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages lxd attr socat
export LD_LIBRARY_PATH=$ROOT/usr/lib/$HOSTTYPE-linux-gnu PATH=$ROOT/usr/bin:$ROOT/usr/sbin:$PATH LXD_DIR=$DATA/lxd
mkdir "$LXD_DIR"
spawn http socat "TCP-LISTEN:$PORT,bind=127.0.0.1,fork,reuseaddr" "UNIX-CONNECT:$LXD_DIR/unix.socket"
# LXD downloads instance types when it starts. As its own proxy, it stays on this machine.
spawn server env HTTPS_PROXY="$URL" lxd --logfile "$DATA/lxd.log"
wait_http "$URL/1.0"

send() { curl -fsS -o /dev/null -H 'Content-Type: application/json' -X "$1" "$URL$2" -d "$3"; }
https=127.0.0.1:$((PORT + 1))
openssl req -x509 -newkey rsa:2048 -nodes -keyout "$DATA/client.key" -out "$DATA/client.crt" -subj /CN=terraform
certificate=$(grep -v -- ----- "$DATA/client.crt" | tr -d '\n')
send PATCH /1.0 "{\"config\": {\"core.https_address\": \"$https\"}}"
send POST /1.0/certificates "{\"type\": \"client\", \"name\": \"terraform\", \"certificate\": \"$certificate\"}"
ready "HTTPS_URL=https://$https" "CA_CERT=$LXD_DIR/server.crt" "CLIENT_CERT=$DATA/client.crt" "CLIENT_KEY=$DATA/client.key"
