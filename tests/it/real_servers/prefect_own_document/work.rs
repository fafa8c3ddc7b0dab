//! Work pools, queues and concurrency limits.

use tests::real_lifecycle::Object;

pub const ALL: &[Object] = &[
    POOL,
    POOL.parent("pf_work_pool.parent", r#"name = "parent""#),
    POOL_QUEUE,
    QUEUE,
    TAG_LIMIT,
    GLOBAL_LIMIT,
    GLOBAL_LIMIT.parent("pf_global_concurrency_limit.parent", r#"name = "parent""#),
];

const POOL: Object = Object {
    address: "pf_work_pool.main",
    base: r#"
  name = "day"
  type = "process"
"#,
    changes: &[
        r#"
  description           = "second"
  is_paused             = true
  concurrency_limit     = 4
  base_job_template     = jsonencode({ job_configuration = { command = "{{ command }}" }, variables = { properties = { command = { type = "string" } } } })
  storage_configuration = { default_result_storage_block_id = pf_block_document.parent.id }
"#,
        r#"description = "third""#,
    ],
    replaced: Some(r#"name = "night""#),
    import: "{name}",
    drift: Some(("PATCH", "", r#"{"description":"drifted"}"#)),
    read: "/api/work_pools/{name}",
    ..Object::USUAL
};

const POOL_QUEUE: Object = Object {
    address: "pf_work_pool_queue.main",
    base: r#"
  work_pool_name = pf_work_pool.parent.name
  name           = "urgent"
"#,
    changes: &[r#"
  description       = "second"
  is_paused         = true
  concurrency_limit = 4
  priority          = 7
"#],
    replaced: Some(r#"name = "idle""#),
    import: "{work_pool_name}/{name}",
    drift: Some(("PATCH", "", r#"{"description":"drifted"}"#)),
    read: "/api/work_pools/{work_pool_name}/queues/{name}",
    // One is deprecated, the other is for workers to set.
    unset: &["filter", "last_polled"],
    ..Object::USUAL
};

const QUEUE: Object = Object {
    address: "pf_work_queue.main",
    base: r#"name = "agents""#,
    changes: &[r#"
  name              = "workers"
  description       = "second"
  is_paused         = true
  concurrency_limit = 4
  priority          = 7
"#],
    drift: Some(("PATCH", "", r#"{"description":"drifted"}"#)),
    read: "/api/work_queues/{id}",
    // One is deprecated, the other is for workers to set.
    unset: &["filter", "last_polled"],
    ..Object::USUAL
};

const TAG_LIMIT: Object = Object {
    address: "pf_concurrency_limit.main",
    base: r#"
  tag               = "database"
  concurrency_limit = 3
"#,
    replaced: Some("concurrency_limit = 5"),
    read: "/api/concurrency_limits/{id}",
    ..Object::USUAL
};

const GLOBAL_LIMIT: Object = Object {
    address: "pf_global_concurrency_limit.main",
    base: r#"
  name  = "api"
  limit = 3
"#,
    changes: &[r#"
  name                  = "gateway"
  limit                 = 5
  active                = false
  slot_decay_per_second = 0.5
"#],
    drift: Some(("PATCH", "", r#"{"name":"drifted"}"#)),
    read: "/api/v2/concurrency_limits/{id}",
    // Counters that runs move.
    unset: &["active_slots", "denied_slots"],
    ..Object::USUAL
};
