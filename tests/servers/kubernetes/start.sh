#!/usr/bin/env bash
# kube-apiserver over HTTPS, with etcd on PORT+1 and PORT+2. There is no node, so no pod runs.
# A controller manager finishes deletions and rolls out deployments; an empty CONTROLLERS leaves it out.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages kubernetes-server=1.34.3 etcd=3.4.16
URL=https://127.0.0.1:$PORT
token=changeme ca=$DATA/certs/apiserver.crt clients=http://127.0.0.1:$((PORT + 1)) peers=http://127.0.0.1:$((PORT + 2))
controllers=${CONTROLLERS-namespace-controller,garbage-collector-controller,deployment-controller,serviceaccount-controller}
echo "$token,admin,1,system:masters" >"$DATA/tokens.csv"
openssl genrsa -out "$DATA/sa.key" 2048 2>/dev/null
# stop.sh goes by name, and the API server takes long to stop without its store.
spawn store env -i "$ROOT/bin/etcd" --data-dir "$DATA/etcd" --unsafe-no-fsync \
  --listen-client-urls "$clients" --advertise-client-urls "$clients" \
  --listen-peer-urls "$peers" --initial-advertise-peer-urls "$peers" --initial-cluster "default=$peers"
spawn server env -i "$ROOT/bin/kube-apiserver" --etcd-servers "$clients" --bind-address 127.0.0.1 \
  --advertise-address 127.0.0.1 --secure-port "$PORT" --endpoint-reconciler-type none --cert-dir "$DATA/certs" \
  --token-auth-file "$DATA/tokens.csv" --authorization-mode RBAC --service-account-issuer "$URL" \
  --service-account-key-file "$DATA/sa.key" --service-account-signing-key-file "$DATA/sa.key" \
  --service-cluster-ip-range 192.0.2.0/24 --profiling=false
wait_http "$URL/readyz" --cacert "$ca" -H "Authorization: Bearer $token"
cat >"$DATA/kubeconfig" <<CONF
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "$URL", certificate-authority: "$ca"}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
CONF
[[ -z $controllers ]] || spawn controllers env -i "$ROOT/bin/kube-controller-manager" --kubeconfig "$DATA/kubeconfig" \
  --secure-port 0 --leader-elect=false --controllers "$controllers"
ready "OPENAPI_URL=$URL/openapi/v2" "CA_FILE=$ca" "TOKEN=$token" "AUTH_HEADER=Authorization: Bearer $token"
