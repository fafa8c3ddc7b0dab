#!/usr/bin/env bash
# Ceph 16.2 (Debian, unpacked): one monitor on PORT+1, one manager with the dashboard's API on PORT, no OSD. Telemetry stays off, and there is no orchestrator.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages ceph-mon ceph-mgr ceph-mgr-dashboard ceph-osd
L=$ROOT/usr/lib/x86_64-linux-gnu
export LD_LIBRARY_PATH=$L:$L/ceph:$ROOT/usr/lib:$ROOT/usr/lib/ceph:$ROOT/lib/x86_64-linux-gnu PYTHONPATH=$ROOT/usr/lib/python3/dist-packages CEPH_CONF=$DATA/ceph.conf PATH=$ROOT/usr/bin:/usr/bin:/bin HOME=$DATA
unset PYTHONDONTWRITEBYTECODE
FSID=$(cat /proc/sys/kernel/random/uuid); mkdir -p "$DATA"/{mon,mgr,run}
cat >"$CEPH_CONF" <<CONF
[global]
fsid = $FSID
mon host = v2:127.0.0.1:$((PORT + 1))
public addr = 127.0.0.1
ms bind msgr1 = false
ms bind port min = $((PORT + 2))
ms bind port max = $((PORT + 9))
auth cluster required = none
auth service required = none
auth client required = none
run dir = $DATA/run
crash dir = $DATA/run
log file = $DATA/\$name.ceph.log
mon cluster log file = $DATA/cluster.log
mon data = $DATA/mon
mgr data = $DATA/mgr
mgr module path = $DATA/modules
mgr initial modules = dashboard
erasure code dir = $L/ceph/erasure-code
plugin dir = $L/ceph
mon allow pool delete = true
mon data avail crit = 1
mon mgr beacon grace = 600
paxos propose interval = 0.05
mgr tick period = 1
osd pool default pg autoscale mode = off
CONF
mkdir "$DATA/modules"  # only the dashboard and what it imports, so that nothing else runs
for each in "$ROOT"/usr/share/ceph/mgr/{*.py,dashboard,orchestrator,progress,status,crash,balancer,devicehealth,pg_autoscaler,rbd_support,volumes,telemetry}; do ln -s "$each" "$DATA/modules/"; done
monmaptool --create --fsid "$FSID" --addv a "[v2:127.0.0.1:$((PORT + 1))]" "$DATA/monmap" > "$DATA/setup.log"
ceph-mon -i a --mkfs --monmap "$DATA/monmap" >> "$DATA/setup.log" 2>&1
spawn zz-mon ceph-mon -i a -f --public-addr "v2:127.0.0.1:$((PORT + 1))"
ceph() { /usr/bin/python3 "$ROOT/usr/bin/ceph" --connect-timeout 120 "$@" >> "$DATA/setup.log" 2>&1; }
ceph config set mgr mgr/dashboard/ssl false --force
ceph config set mgr mgr/dashboard/server_addr 127.0.0.1 --force
ceph config set mgr mgr/dashboard/server_port "$PORT" --force
spawn server ceph-mgr -i x -f
PATIENCE=400 wait_http "$URL/docs/openapi.json"
printf changeme-1234 >"$DATA/password"
for _ in {1..30}; do ceph dashboard ac-user-create boss -i "$DATA/password" administrator --force-password && break; sleep 2; done
TOKEN=$(curl -fsS "$URL/api/auth" -H 'Accept: application/vnd.ceph.api.v1.0+json' -H 'Content-Type: application/json' \
  -d '{"username":"boss","password":"changeme-1234"}' | property token)
ready "OPENAPI_URL=$URL/docs/openapi.json" "TOKEN=$TOKEN"
