//! Flows, their deployments and runs, and what belongs to these.

use tests::real_lifecycle::{Gone, Object};

pub const ALL: &[Object] = &[
    FLOW,
    FLOW.parent("pf_flow.parent", r#"name = "parent""#),
    DEPLOYMENT,
    DEPLOYMENT.parent("pf_deployment.parent", r#"name = "parent""#),
    LIMITED,
    SCHEDULE,
    FLOW_RUN,
    FLOW_RUN.parent("pf_flow_run.parent", r#"name = "parent""#),
    INPUT,
    TASK_RUN,
    TASK_RUN.parent("pf_task_run.parent", r#"task_key = "parent""#),
    ARTIFACT,
];

const FLOW: Object = Object {
    address: "pf_flow.main",
    base: r#"
  name = "etl"
  tags = ["a"]
"#,
    changes: &[r#"tags = ["b", "c"]"#],
    replaced: Some(
        r#"
  name   = "elt"
  labels = { team = "data" }
"#,
    ),
    drift: Some(("PATCH", "", r#"{"tags":["drifted"]}"#)),
    read: "/api/flows/{id}",
    ..Object::USUAL
};

const DEPLOYMENT: Object = Object {
    address: "pf_deployment.main",
    base: r#"
  flow_id = pf_flow.parent.id
  name    = "nightly"
  labels  = { team = "ops" }
"#,
    changes: &[
        r#"
  concurrency_limit   = 2
  concurrency_options = { collision_strategy = "CANCEL_NEW" }
  version_info        = { type = "git", version = "1" }
"#,
        r#"
  description                = "second"
  version                    = "2"
  paused                     = true
  tags                       = ["a"]
  path                       = "flows"
  entrypoint                 = "etl.py:main"
  enforce_parameter_schema   = false
  parameter_openapi_schema   = jsonencode({ type = "object", properties = {} })
  parameters                 = jsonencode({ size = 2 })
  job_variables              = jsonencode({ size = 2 })
  pull_steps                 = [jsonencode({ clone = { depth = 1 } })]
  work_pool_name             = pf_work_pool.parent.name
  work_queue_name            = "default"
  storage_document_id        = pf_block_document.parent.id
  infrastructure_document_id = pf_block_document.other.id
"#,
    ],
    replaced: Some(
        r#"
  name   = "weekly"
  labels = { team = "data" }
"#,
    ),
    drift: Some(("PATCH", "", r#"{"description":"drifted"}"#)),
    read: "/api/deployments/{id}",
    ..Object::USUAL
};

const LIMITED: Object = Object {
    address: "pf_deployment.limited",
    base: r#"
  flow_id = pf_flow.parent.id
  name    = "limited"
  labels  = { team = "ops" }
"#,
    changes: &["global_concurrency_limit_id = pf_global_concurrency_limit.parent.id"],
    read: "/api/deployments/{id}",
    // That update also takes the server's own labels out of the state.
    unseen: &["global_concurrency_limit_id", "labels"],
    remove: &[],
    ..Object::USUAL
};

const SCHEDULE: Object = Object {
    address: "pf_deployment_schedule.main",
    base: r#"
  deployment_id = pf_deployment.parent.id
  schedule      = { cron = { cron = "0 3 * * *" } }
"#,
    changes: &[r#"
  schedule           = { r_rule = { rrule = "DTSTART:20500101T000000\nFREQ=DAILY", timezone = "UTC" } }
  active             = false
  max_scheduled_runs = 5
  slug               = "daily"
  parameters         = jsonencode({ size = 2 })
"#],
    replaced: Some("deployment_id = pf_deployment.main.id"),
    import: "{deployment_id}/{id}",
    drift: Some((
        "PATCH",
        "/api/deployments/{deployment_id}/schedules/{id}",
        r#"{"active":true}"#,
    )),
    read: "/api/deployments/{deployment_id}/schedules",
    gone: Gone::Without("deployment_id"),
    remove: &[(
        "DELETE",
        "/api/deployments/{deployment_id}/schedules/{id}",
        "",
    )],
    // It only counts in an update of the whole deployment.
    unset: &["replaces"],
    ..Object::USUAL
};

const FLOW_RUN: Object = Object {
    address: "pf_flow_run.main",
    base: r#"
  flow_id = pf_flow.parent.id
  name    = "first"
  labels  = { team = "ops" }
"#,
    changes: &[r#"
  name               = "second"
  flow_version       = "2"
  tags               = ["a"]
  infrastructure_pid = "7"
  empirical_policy   = { retries = 2 }
  parameters         = jsonencode({ size = 2 })
"#],
    replaced: Some(
        r#"
  idempotency_key            = "once"
  state                      = { type = "PENDING" }
  labels                     = { team = "data" }
  context                    = jsonencode({ size = 2 })
  job_variables              = jsonencode({ size = 2 })
  parent_task_run_id         = pf_task_run.parent.id
  infrastructure_document_id = pf_block_document.other.id
  work_pool_name             = pf_work_pool.parent.name
  work_queue_name            = "default"
"#,
    ),
    drift: Some(("PATCH", "", r#"{"name":"drifted"}"#)),
    read: "/api/flow_runs/{id}",
    // Deprecated.
    unset: &["deployment_id"],
    // The server changes them only in a scheduled run of a deployment.
    unchanged: &["job_variables"],
    ..Object::USUAL
};

const INPUT: Object = Object {
    address: "pf_flow_run_input.main",
    base: r#"
  flow_run_id = pf_flow_run.parent.id
  key         = "answer"
  value       = "yes"
  sender      = "ann"
"#,
    replaced: Some(r#"value = "no""#),
    import: "{flow_run_id}/{key}",
    read: "/api/flow_runs/{flow_run_id}/input/{key}",
    ..Object::USUAL
};

const TASK_RUN: Object = Object {
    address: "pf_task_run.main",
    base: r#"
  flow_run_id = pf_flow_run.parent.id
  name        = "first"
  task_key    = "load"
  dynamic_key = "0"
  labels      = { team = "ops" }
"#,
    changes: &[r#"name = "second""#],
    replaced: Some(
        r#"
  id               = "11111111-2222-4333-8444-555555555555"
  dynamic_key      = "1"
  task_version     = "2"
  tags             = ["a"]
  labels           = { team = "data" }
  cache_key        = "load"
  cache_expiration = "2050-01-01T00:00:00Z"
  empirical_policy = { retries = 2 }
  state            = { type = "PENDING" }
  task_inputs      = { size = [{ parameter = { name = "size" }, constant = null, flow_run = null, task_run = null }] }
"#,
    ),
    drift: Some(("PATCH", "", r#"{"name":"drifted"}"#)),
    read: "/api/task_runs/{id}",
    ..Object::USUAL
};

const ARTIFACT: Object = Object {
    address: "pf_artifact.main",
    base: r#"
  key         = "report"
  type        = "markdown"
  data        = jsonencode("first")
  flow_run_id = pf_flow_run.parent.id
  task_run_id = pf_task_run.parent.id
"#,
    changes: &[r#"
  data        = jsonencode({ size = 2 })
  description = "second"
  metadata    = { by = "ann" }
"#],
    replaced: Some(r#"key = "summary""#),
    drift: Some(("PATCH", "", r#"{"description":"drifted"}"#)),
    read: "/api/artifacts/{id}",
    ..Object::USUAL
};
