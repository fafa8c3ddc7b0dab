#!/usr/bin/env bash
# etcd 3.4.23 (Debian 12), its gRPC gateway at /v3. A login returns a token for the raw Authorization header. The peer port is PORT+1.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages etcd-server=3.4.23-4+b4
peer="http://127.0.0.1:$((PORT+1))"
spawn server "$ROOT/usr/bin/etcd" --name one --data-dir "$DATA/etcd" --listen-client-urls "$URL" --advertise-client-urls "$URL" \
  --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "one=$peer" --bcrypt-cost 4 --auth-token-ttl 7200
wait_http "$URL/health"
post() { curl -fsS -o /dev/null "$URL/v3/auth/$1" -d "$2"; }
post user/add '{"name":"root","password":"s3cr3t"}'; post role/add '{"name":"root"}'; post user/grant '{"user":"root","role":"root"}'; post enable '{}'
ready "LOGIN=root:s3cr3t" "DOCUMENT=${CORPUS:?the document of etcd is in the corpus}/servers/etcd/rpc.swagger.json"
