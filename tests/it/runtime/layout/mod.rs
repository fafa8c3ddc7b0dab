//! Nested blocks, derived attributes, attribute hooks and states of other providers.

mod blocks;
mod hooks;
mod takeover;

use crate::runtime::api_quirks::widgets::{body, model, parameters};
use fake_api::{FakeApi, Store};
use generator::declared;
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Action, Core};

const WIDGET: &str = "acme_widget.w";
const PATH: &str = "/racks/r/widgets/1";

const MAPPING: &str = "
provider: {name: acme}
resources:
  widget:
    at: /racks/{rack}/widgets
    derived: {id: '{rack}/{widget_id}'}
    timeouts: {block: true, create: 5m}
    attributes:
      id: {rename: widget_id}
      note: {optional: true}
      size: {optional: true}
      zone: {optional: true, replace: true}
      spec: {block: list}
      spec.address: {default: server}
      spec.labels: {optional: true}
      spec.ports: {rename: port, block: list}
      rules: {rename: rule, block: set}
      owner: {block: single}
      tune: {block: list, optional: true, computed: true}
      status: {block: list}
";

fn document() -> Json {
    let port = json!({"number!": "integer", "protocol": "string"});
    let request = json!({
        "name!": "string", "note": "string", "size": "integer", "zone": "string",
        "spec!": {"labels": {"=": {"type": "object", "additionalProperties": {"type": "string"}}}, "ports": [port], "address": "string"},
        "rules": [{"action!": "string"}],
        "owner": {"email!": "string"},
        "tune": {"ttl": "string", "mode": "string"},
    });
    let mut response = request.clone();
    response["id"] = "string".into();
    response["status"] = json!({"phase": "string"});
    let write = json!({"requestBody": body(&request), "responses": {"200": body(&response)}});
    crate::runtime::api_quirks::widgets::api(json!({
        "/racks/{rack}/widgets": {"parameters": parameters(&["rack"]), "post": write},
        "/racks/{rack}/widgets/{id}": {"parameters": parameters(&["rack", "id"]), "put": write,
            "get": {"responses": {"200": body(&response)}}, "delete": {"responses": {"204": {"description": ""}}}},
    }))
}

/// It fills in the status, an address and the tuning.
fn api() -> FakeApi {
    let store = Store::default().on_write(|_, object| {
        object["status"] = json!({"phase": "ready"});
        let mut fill = |name: &str, member: &str, value: &str| {
            if object[name][member].is_null() {
                object[name][member] = value.into();
            }
        };
        fill("spec", "address", "192.0.2.1");
        fill("tune", "ttl", "1h");
        fill("tune", "mode", "fast");
    });
    FakeApi::start(store, Store::respond)
}

async fn core(api: &FakeApi, mapping: &str) -> Core {
    let model = model(&document(), mapping).0;
    let provider = RestProvider::new(declared::provider(&model));
    let mut core = Core::direct(tfsdk::serve::service(provider)).await.unwrap();
    core.configure(json!({"endpoint": api.url})).await.unwrap();
    core
}

async fn next(core: &mut Core, config: &Json) -> Action {
    core.refresh(WIDGET).await.unwrap();
    let plan = core.plan(WIDGET, config.clone()).await.unwrap();
    println!("prior: {}\nplanned: {}", plan.prior, plan.planned);
    plan.action
}

/// Applies `action` without a warning or a remaining diff.
async fn converge(core: &mut Core, config: &Json, action: Action) {
    let plan = core.plan(WIDGET, config.clone()).await.unwrap();
    plan.expect(action);
    let warnings = core.apply_plan(&plan, config.clone()).await.unwrap();
    assert!(warnings.is_empty(), "{warnings:?}");
    assert_eq!(next(core, config).await, Action::NoOp, "{config}");
}
