//! Variables, saved searches and automations.

use tests::real_lifecycle::Object;

pub const ALL: &[Object] = &[VARIABLE, SAVED_SEARCH, AUTOMATION];

const VARIABLE: Object = Object {
    address: "pf_variable.main",
    base: r#"
  name  = "answer"
  value = jsonencode([1, 2])
"#,
    changes: &[r#"
  name  = "reply"
  value = jsonencode("text")
  tags  = ["a"]
"#],
    drift: Some(("PATCH", "", r#"{"tags":["drifted"]}"#)),
    read: "/api/variables/{id}",
    ..Object::USUAL
};

const SAVED_SEARCH: Object = Object {
    address: "pf_saved_search.main",
    base: r#"
  name    = "late"
  filters = [{ object = "flow", property = "name", type = "string", operation = "equals", value = jsonencode("etl") }]
"#,
    replaced: Some("filters = []"),
    read: "/api/saved_searches/{id}",
    ..Object::USUAL
};

const AUTOMATION: Object = Object {
    address: "pf_automation.main",
    base: r#"
  name           = "watch"
  owner_resource = "prefect.deployment.weekly"
  trigger        = { event = { posture = "Reactive", expect = ["prefect.flow-run.Failed"] } }
  actions        = [{ do_nothing = {} }]
"#,
    changes: &[r#"
  name               = "guard"
  description        = "second"
  enabled            = false
  tags               = ["a"]
  trigger            = { event = { posture = "Proactive", expect = ["beat"], threshold = 2, within = 60 } }
  actions            = [{ cancel_flow_run = {} }, { pause_work_pool = { work_pool_id = pf_work_pool.parent.id } }]
  actions_on_trigger = [{ do_nothing = {} }]
  actions_on_resolve = [{ do_nothing = {} }]
"#],
    replaced: Some(r#"owner_resource = "prefect.deployment.nightly""#),
    drift: Some(("PATCH", "", r#"{"enabled":true}"#)),
    read: "/api/automations/{id}",
    unseen: &["owner_resource"],
    ..Object::USUAL
};
