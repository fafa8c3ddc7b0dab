#!/usr/bin/env bash
# MinIO (conda-forge) with one drive. The console's API is on PORT, S3 on PORT+1. No update check, call-home or subscription.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages minio-server=2025.01.20.14.49.07
mkdir "$DATA/drive"
spawn server env -i HOME="$DATA" MINIO_ROOT_USER=boss MINIO_ROOT_PASSWORD=changeme-1234 MINIO_UPDATE=off MINIO_CALLHOME_ENABLE=off MINIO_CI_CD=1 \
  MINIO_SERVER_URL="http://127.0.0.1:$((PORT + 1))" "$ROOT/bin/minio" server --quiet --address "127.0.0.1:$((PORT + 1))" --console-address "127.0.0.1:$PORT" "$DATA/drive"
wait_http "$URL/api/v1/login" -c "$DATA/cookies" -H 'Content-Type: application/json' -d '{"accessKey":"boss","secretKey":"changeme-1234"}'
URL+=/api/v1
ready "OPENAPI_FILE=${CORPUS:?the document of MinIO is in the corpus}/servers/minio/swagger.yml" "TOKEN=$(awk '$6 == "token" { print $7 }' "$DATA/cookies")"
