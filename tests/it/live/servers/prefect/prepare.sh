# shellcheck shell=bash
copy_document servers/prefect/openapi.json
export RESOURCES="artifact automation block_type block_schema block_document concurrency_limit v2_concurrency_limit deployment
  deployment_schedule flow flow_run task_run flow_run_input admin_storage saved_search variable work_pool work_pool_queue work_queue"
