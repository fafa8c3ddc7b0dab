version: 7
provider: {name: pf, http: {concurrency: 1}}
generate: {resources: listed, data_sources: none}
resources:
  artifact: /artifacts
  automation:
    at: /automations
    attributes: {trigger.event.id: &new {ignore: true}, trigger.compound.id: *new, trigger.sequence.id: *new}
  block_type: /block_types
  block_schema: /block_schemas
  block_document:
    at: /block_documents
    update: {body: full}
    attributes: {merge_existing_data: {const: false, hide: true}}
  concurrency_limit: /concurrency_limits
  global_concurrency_limit: /v2/concurrency_limits
  deployment:
    at: /deployments
    attributes:
      schedules: {ignore: true}
      labels: {own: listed}
      parameter_openapi_schema: {default: server}
      concurrency_limit: {read: never}
      global_concurrency_limit_id: {read: never}
  deployment_schedule:
    create: {call: "POST /deployments/{id}/schedules", wrap: /0}
    read: {list: "GET /deployments/{id}/schedules"}
    update: {call: "PATCH /deployments/{id}/schedules/{schedule_id}", body: full}
    delete: DELETE /deployments/{id}/schedules/{schedule_id}
  flow: /flows
  flow_run:
    at: /flow_runs
    attributes: {labels: {own: listed}, state: {read: never}, job_variables: {default: server}}
  task_run:
    at: /task_runs
    attributes: {labels: {own: listed}, state: {read: never}}
  flow_run_input:
    at: /flow_runs/{id}/input
    list: {call: "POST /flow_runs/{id}/input/filter", body: {prefix: ""}}
    read: {list: "POST /flow_runs/{id}/input/filter", body: {prefix: ""}}
  result_storage: /admin/storage
  saved_search: {at: /saved_searches, create: PUT /saved_searches/}
  variable: /variables
  work_pool:
    at: /work_pools
    # The document allows null, for which the server returns 500 and 409.
    attributes: {base_job_template: {default: "{}"}, storage_configuration: {clear: send_empty}}
  work_pool_queue:
    at: /work_pools/{work_pool_name}/queues
    attributes: {name: {replace: true}, priority: {default: server}}
  work_queue: {at: /work_queues, attributes: {priority: {default: server}}}
