#!/usr/bin/env bash
# Temporal's development server (conda-forge temporalio-cli 1.7.0), in memory. HTTP API on PORT, gRPC on PORT+1, metrics on PORT+2;
# its inner services take free loopback ports. No UI and no version check.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once conda_packages temporalio-cli=1.7.0
spawn server env -i HOME="$DATA" TEMPORAL_VERSION_CHECK_DISABLED=1 "$ROOT/bin/temporal" server start-dev --headless --ip 127.0.0.1 \
  --http-port "$PORT" --port $((PORT + 1)) --metrics-port $((PORT + 2)) \
  --dynamic-config-value frontend.enableServerVersionCheck=false --dynamic-config-value frontend.workflowRulesAPIsEnabled=true
wait_http "$URL/api/v1/namespaces/default"
ready "OPENAPI_URL=$URL/openapi.yaml" "CLI=$ROOT/bin/temporal" "GRPC=127.0.0.1:$((PORT + 1))"
