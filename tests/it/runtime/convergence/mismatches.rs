//! Single differences between request and response: which are remembered, which are repaired, and which stay visible.

use super::{WIDGET, attach};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::sync::{Arc, Mutex};
use tfsdk_rest::findings::{Finding, Mismatch};
use tfsdk_testing::{Action, Core};
use tokio::task::{JoinSet, LocalSet};

pub(super) struct Widget {
    pub(super) core: Core,
    api: FakeApi,
    stored: Arc<Mutex<Json>>,
}

/// One widget with these properties, whose `update` merges. `write` has the last word on the stored object.
pub(super) async fn widget(
    update: &str,
    mut properties: Json,
    mapping: &str,
    write: fn(&mut Json),
) -> Widget {
    properties["id"] = json!({"type": "string", "readOnly": true});
    let body = json!({"description": "", "content": {"application/json": {"schema": {"type": "object", "properties": properties}}}});
    let operation = json!({"requestBody": body, "responses": {"200": body}});
    let mut item = json!({
        "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
        "get": {"responses": {"200": body}},
        "delete": {"responses": {"204": {"description": ""}}},
    });
    if !update.is_empty() {
        item[update] = operation.clone();
    }
    let document = json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"},
        "paths": {"/widgets": {"post": operation}, "/widgets/{id}": item}});
    let stored = Arc::new(Mutex::new(json!({"id": "1"})));
    let shared = stored.clone();
    let api = FakeApi::scripted(move |_, body| {
        let mut stored = shared.lock().unwrap();
        if let Some(body) = body.as_object() {
            stored.as_object_mut().unwrap().extend(body.clone());
            write(&mut stored);
        }
        (200, stored.clone())
    });
    Widget {
        core: attach(&document, mapping, &api.url).await,
        api,
        stored,
    }
}

impl Widget {
    /// The warnings.
    pub(super) async fn apply(&mut self, config: &Json) -> String {
        let plan = self.core.plan(WIDGET, config.clone()).await.unwrap();
        let warnings = self.core.apply_plan(&plan, config.clone()).await.unwrap();
        warnings.iter().map(|one| one.detail.as_str()).collect()
    }

    pub(super) async fn next(&mut self, config: &Json) -> Action {
        self.core.refresh(WIDGET).await.unwrap();
        self.core.plan(WIDGET, config.clone()).await.unwrap().action
    }

    pub(super) async fn converges(&mut self, config: Json) {
        assert_eq!(self.apply(&config).await, "");
        assert_eq!(self.next(&config).await, Action::NoOp, "{config}");
    }

    pub(super) fn on_server(&self) -> std::sync::MutexGuard<'_, Json> {
        self.stored.lock().unwrap()
    }

    fn state(&self, pointer: &str) -> Json {
        self.core.state(WIDGET).unwrap().get(pointer)
    }

    fn private(&self) -> tfsdk::PrivateState {
        tfsdk::PrivateState::decode(&self.core.state(WIDGET).unwrap().private).unwrap()
    }

    pub(super) fn last_write(&self) -> Json {
        self.api
            .take()
            .into_iter()
            .rfind(|(_, body)| !body.is_null())
            .unwrap()
            .1
    }
}

pub(super) fn text() -> Json {
    json!({"type": "string"})
}

fn texts() -> Json {
    json!({"type": "array", "items": text()})
}

#[tokio::test]
async fn a_completed_value_replaces_nothing_and_any_other_is_drift() {
    let mut w = widget("", json!({"rights": texts()}), "", |one| {
        one["rights"] = json!(["view", "edit"])
    })
    .await;
    let config = json!({"rights": ["edit"]});
    assert!(w.apply(&config).await.contains("cannot prove"));
    assert_eq!(w.next(&config).await, Action::NoOp);
    w.on_server()["rights"] = json!(["view", "edit", "own"]);
    assert_eq!(w.next(&config).await, Action::Replace);
    w.on_server()["rights"] = json!(["view", "edit"]);
    assert_eq!(w.next(&config).await, Action::NoOp);
}

#[tokio::test]
async fn a_refused_write_fails_and_stays_visible() {
    fn fixed() -> Json {
        json!({"id": "1", "title": "old", "open": true, "size": 8, "tier": "a", "tags": ["x", "y"]})
    }
    let properties = json!({"title": text(), "open": {"type": "boolean"}, "size": {"type": "integer"},
        "tier": {"type": "string", "enum": ["a", "b"]}, "tags": texts()});
    // Each apply reads for some seconds before it fails.
    let (runs, mut checks) = (LocalSet::new(), JoinSet::new());
    for (name, value) in [
        ("title", json!("new")),
        ("title", json!(null)),
        ("open", json!(false)),
        ("open", json!(null)),
        ("size", json!(9)),
        ("tier", json!("b")),
        ("tags", json!(["x"])),
        ("tags", json!(["x", "y", "z"])),
    ] {
        let mut w = widget("patch", properties.clone(), "", |one| *one = fixed()).await;
        let check = async move {
            let mut config = fixed();
            config["id"] = Json::Null;
            w.converges(config.clone()).await;
            config[name] = value;
            for _ in 0..2 {
                w.api.take();
                let error = w.core.apply(WIDGET, config.clone()).await.unwrap_err();
                assert!(error.to_string().contains(&format!("`{name}")), "{error}");
                assert!(
                    w.api
                        .take()
                        .iter()
                        .filter(|(line, _)| line.starts_with("PATCH"))
                        .count()
                        <= 2
                );
                assert_eq!(w.next(&config).await, Action::Update, "{config}");
            }
            let finding = Finding::load(&w.private()).remove(0);
            assert_eq!(finding.attribute, name);
            assert_ne!(finding.mismatch, Mismatch::Missing);
        };
        checks.spawn_local_on(check, &runs);
    }
    runs.run_until(checks.join_all()).await;
}

#[tokio::test]
async fn only_a_digest_of_a_secret_is_remembered() {
    let mut w = widget("put", json!({"password": text()}), "", |one| {
        one["password"] = json!("hashed")
    })
    .await;
    let config = json!({"password": "hunter2"});
    w.converges(config.clone()).await;
    let memory =
        String::from_utf8(w.private().get_key("observed").unwrap().unwrap().to_vec()).unwrap();
    assert!(
        memory.contains("digest") && !memory.contains("hunter2") && !memory.contains("hashed"),
        "{memory}"
    );
    w.on_server()["password"] = json!("another");
    assert_eq!(w.next(&config).await, Action::Update);
}

#[tokio::test]
async fn a_secret_that_is_returned_once_stays_until_it_is_rotated() {
    let properties = json!({"title": text(), "key": {"type": "string", "readOnly": true}});
    let mut w = widget("put", properties, "", |_| {}).await;
    w.on_server()["key"] = json!("sk-abcdef123456");
    w.converges(json!({})).await;
    for shown in [
        json!(null),
        json!(""),
        json!("sk-****3456"),
        json!("sk-a..."),
        json!("xxxxxx"),
        json!("REDACTED"),
        json!("3456"),
    ] {
        w.on_server()["key"] = shown.clone();
        w.converges(json!({"title": shown.to_string()})).await;
        assert_eq!(w.state("/key"), "sk-abcdef123456", "{shown}");
    }
    w.on_server()["key"] = json!("sk-ghijkl789016");
    w.next(&json!({})).await;
    assert_eq!(w.state("/key"), "sk-ghijkl789016");
}

#[tokio::test]
async fn identifying_values_stay_known_and_derived_ones_are_current() {
    let computed =
        |description| json!({"type": "string", "readOnly": true, "description": description});
    let properties =
        json!({"title": text(), "url": computed(""), "serial": computed("Immutable.")});
    let mut w = widget("put", properties, "", |one| {
        one["serial"] = json!("s-77");
        one["url"] = json!(format!("/view/{}", one["title"].as_str().unwrap()));
    })
    .await;
    w.converges(json!({"title": "a"})).await;
    let planned = w
        .core
        .plan(WIDGET, json!({"title": "b"}))
        .await
        .unwrap()
        .planned
        .to_string();
    assert!(planned.contains("s-77"), "{planned}");
    w.converges(json!({"title": "b"})).await;
    assert_eq!(w.state("/url"), "/view/b");
}

#[tokio::test]
async fn a_value_that_is_described_as_read_only_may_change() {
    let properties = json!({"title": text(), "edits": {"type": "integer", "description": "Counts changes. Read-only."}});
    let mut w = widget("put", properties, "", |one| {
        one["edits"] = json!(one["edits"].as_u64().unwrap_or(0) + 1)
    })
    .await;
    w.converges(json!({"title": "a"})).await;
    w.converges(json!({"title": "b"})).await;
    assert_eq!(w.state("/edits"), 2);
}

#[tokio::test]
async fn a_reference_drops_what_described_its_old_target() {
    let properties =
        json!({"shelf": {"type": "object", "properties": {"id": text(), "url": text()}}});
    for mapping in ["version: 1", "version: 2"] {
        let mut w = widget("patch", properties.clone(), mapping, |one| {
            one["shelf"]["url"] = json!(format!("/shelves/{}", one["shelf"]["id"]));
        })
        .await;
        w.converges(json!({"shelf": {"id": "top"}})).await;
        w.converges(json!({"shelf": {"id": "low"}})).await;
        assert_eq!(w.last_write(), json!({"shelf": {"id": "low"}}));
    }
}

#[tokio::test]
async fn a_removed_value_is_cleared_by_its_type() {
    let properties = json!({"admin": {"type": "boolean"}, "limit": {"type": "integer"},
        "steps": {"type": "array", "items": text(), "nullable": true}});
    let mut w = widget("patch", properties, "", |_| {}).await;
    w.converges(json!({"admin": true, "limit": 5, "steps": ["a"]}))
        .await;
    w.converges(json!({})).await;
    assert_eq!(
        w.last_write(),
        json!({"admin": false, "limit": null, "steps": null})
    );
}

#[tokio::test]
async fn a_mapped_way_of_clearing_holds_at_any_depth() {
    let access = json!({"type": "object", "properties": {"owner": text(), "viewers": texts()}});
    let properties = json!({"access": access, "more": {"type": "array", "items": access}});
    let mut w = widget(
        "patch",
        properties,
        "rules: [{match: '*:**.viewers', clear: send_empty}]",
        |_| {},
    )
    .await;
    let both = |access: Json| json!({"access": access, "more": [access]});
    w.converges(both(json!({"owner": "ann", "viewers": ["all"]})))
        .await;
    w.converges(both(json!({"owner": "ann"}))).await;
    assert_eq!(w.last_write(), both(json!({"owner": "ann", "viewers": []})));
}

#[tokio::test]
async fn an_imported_state_is_a_valid_configuration_and_loses_nothing() {
    let member = json!({"type": "string", "enum": ["a", "b"]});
    let properties = json!({"title": {"type": "string", "minLength": 1}, "size": {"type": "integer", "minimum": 1},
        "tier": member, "mode": member});
    for mapping in ["version: 1", "version: 2"] {
        let mut w = widget("put", properties.clone(), mapping, |_| {}).await;
        *w.on_server() = json!({"id": "1", "title": "", "size": 0, "tier": "legacy", "mode": "A"});
        w.core.import(WIDGET, "1").await.unwrap();
        let mut config = w.state("");
        config["id"] = Json::Null;
        assert_eq!(w.next(&config).await, Action::NoOp);
        config["title"] = json!("t");
        w.converges(config).await;
        assert_eq!(
            w.last_write(),
            json!({"title": "t", "tier": "legacy", "mode": "a"})
        );
    }
}

#[tokio::test]
async fn importing_a_partly_managed_value_replaces_nothing() {
    let mapping = "resources: {widget: {attributes: {tags: {own: listed}, spec: {type: json, equal: subset}}}}";
    let mut w = widget(
        "",
        json!({"tags": texts(), "spec": {"type": "object"}}),
        mapping,
        |_| {},
    )
    .await;
    *w.on_server() = json!({"id": "1", "tags": ["ours", "theirs"], "spec": {"a": 1, "b": 2}});
    w.core.import(WIDGET, "1").await.unwrap();
    assert_eq!(
        w.next(&json!({"spec": r#"{"a":3}"#})).await,
        Action::Replace
    );
    w.converges(json!({"tags": ["ours"], "spec": r#"{"a":1}"#}))
        .await;
    assert!(w.api.take().iter().all(|(line, _)| line.starts_with("GET")));
}

#[tokio::test]
async fn an_unexpected_type_in_a_computed_attribute_is_a_warning() {
    let properties = json!({"title": text(), "usage": {"type": "integer", "readOnly": true}});
    let mut w = widget("put", properties, "", |one| {
        one["usage"] = json!({"bytes": 1})
    })
    .await;
    let warnings = w.apply(&json!({"title": "a"})).await;
    assert!(
        warnings.contains("`usage`") && warnings.contains("{type: json}"),
        "{warnings}"
    );
    assert_eq!(w.next(&json!({"title": "a"})).await, Action::NoOp);
}

#[tokio::test]
async fn an_undocumented_envelope_is_removed() {
    let mut w = widget("put", json!({"title": text()}), "", |one| {
        *one = json!({"trace": 1, "data": one})
    })
    .await;
    w.converges(json!({"title": "a"})).await;
    w.on_server()["data"]["title"] = json!("b");
    assert_eq!(w.next(&json!({"title": "a"})).await, Action::Update);
}

#[tokio::test]
async fn a_configured_value_of_an_unexpected_type_gets_one_piece_of_advice() {
    let properties = json!({"size": {"type": "integer"}});
    let mut w = widget("put", properties, "", |one| {
        one["size"] = json!({"bytes": 1})
    })
    .await;
    let warnings = w.apply(&json!({"size": 1})).await;
    assert_eq!(
        warnings.matches("{size: {from: /size/bytes").count(),
        1,
        "{warnings}"
    );
    assert!(!warnings.contains("was planned"), "{warnings}");
}
