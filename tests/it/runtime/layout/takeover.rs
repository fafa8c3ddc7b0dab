//! States that another provider has written.

use super::{MAPPING, PATH, WIDGET, api, converge, core, next};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, Core, Instance, Source};

const PRIVATE: &[u8] = br#"{"e2bfb730-ecaa-11e6-8f88-34363bc7c4c0":{"create":600000000000}}"#;

/// It lacks `widget_id`, has an attribute that is gone, and zero values for what is not configured.
fn foreign_state() -> Json {
    json!({"id": "r/1", "rack": "r", "name": "a", "note": "kept", "size": 0, "zone": "", "wait": true,
        "spec": [{"address": "192.0.2.1", "labels": {"app": "a"}, "port": []}], "rule": [], "owner": [],
        "tune": [{"mode": "fast", "ttl": "1h"}]})
}

fn config() -> Json {
    json!({"rack": "r", "name": "a", "note": "kept", "spec": [{"labels": {"app": "a"}}]})
}

async fn taking_over(state: &Json) -> (FakeApi, Core) {
    let api = api();
    let spec =
        json!({"address": "192.0.2.1", "labels": {"app": "a", "acme.example/owner": "server"}});
    let object = json!({"id": "1", "name": "a", "note": "kept", "spec": spec, "tune": {"mode": "fast", "ttl": "1h"}});
    api.put(PATH, Some(object));
    let mut core = core(&api, &format!("{MAPPING}defaults: {{takes_over: sdkv2}}")).await;
    let instance = Instance {
        schema_version: 0,
        attributes: state.to_string(),
        private: PRIVATE.into(),
        tainted: false,
    };
    core.set_state(WIDGET, Some(instance));
    (api, core)
}

#[tokio::test]
async fn zero_values_plan_nothing_whether_configured_or_not() {
    let (_api, mut core) = taking_over(&foreign_state()).await;
    assert_eq!(next(&mut core, &config()).await, Action::NoOp);
    let mut explicit = config();
    (explicit["size"], explicit["zone"]) = (0.into(), "".into());
    assert_eq!(next(&mut core, &explicit).await, Action::NoOp);
    assert_eq!(core.state(WIDGET).unwrap().json()["widget_id"], "1");
}

#[tokio::test]
async fn the_first_change_may_be_a_removal_and_sends_no_zero_values() {
    let (api, mut core) = taking_over(&foreign_state()).await;
    core.refresh(WIDGET).await.unwrap();
    let mut config = config();
    config["note"] = Json::Null;
    converge(&mut core, &config, Action::Update).await;
    let stored = api.object(PATH).unwrap();
    assert!(
        stored["note"].as_str().unwrap_or_default().is_empty(),
        "{stored}"
    );
    assert!(
        stored["size"].is_null() && stored["zone"].is_null(),
        "{stored}"
    );
    assert_eq!(stored["spec"]["labels"]["acme.example/owner"], "server");
}

#[tokio::test]
async fn a_removed_number_is_sent_as_zero() {
    let (api, mut core) = taking_over(&foreign_state()).await;
    core.refresh(WIDGET).await.unwrap();
    let mut sized = config();
    sized["size"] = 3.into();
    converge(&mut core, &sized, Action::Update).await;
    converge(&mut core, &config(), Action::Update).await;
    assert_eq!(api.object(PATH).unwrap()["size"], 0);
}

#[tokio::test]
async fn a_create_only_argument_that_stays_empty_replaces_nothing() {
    let mut state = foreign_state();
    state["zone"] = Json::Null;
    let (_api, mut core) = taking_over(&state).await;
    core.refresh(WIDGET).await.unwrap();
    let mut config = config();
    config["zone"] = "".into();
    converge(&mut core, &config, Action::Update).await;
    config["zone"] = "north".into();
    assert_eq!(next(&mut core, &config).await, Action::Replace);
}

#[tokio::test]
async fn drift_from_before_the_switch_is_seen() {
    for (pointer, value) in [
        ("/note", json!("other")),
        ("/spec/labels", json!({"app": "a", "more": "b"})),
    ] {
        let (api, mut core) = taking_over(&foreign_state()).await;
        let mut object = api.object(PATH).unwrap();
        *object.pointer_mut(pointer).unwrap() = value;
        api.put(PATH, Some(object));
        assert_eq!(
            next(&mut core, &config()).await,
            Action::Update,
            "{pointer}"
        );
    }
}

#[tokio::test]
async fn a_state_that_cannot_be_converted_is_an_error_and_stays() {
    let owners = json!([{"email": "a"}, {"email": "b"}]);
    for (name, value, message) in [
        (
            "id",
            json!("opaque"),
            "does not have the format `{rack}/{widget_id}`",
        ),
        ("owner", owners, "does not match the schema"),
    ] {
        let mut state = foreign_state();
        state[name] = value;
        let (api, mut core) = taking_over(&state).await;
        let failure = core.refresh(WIDGET).await.unwrap_err().to_string();
        assert!(
            failure.contains(message) && failure.contains("The state is unchanged"),
            "{failure}"
        );
        assert_eq!(core.state(WIDGET).unwrap().json(), state);
        assert!(api.requests().is_empty());
    }
}

#[tokio::test]
async fn moved_accepts_the_same_type_of_another_provider() {
    let source = |type_name: &str, schema_version| Source {
        provider: "registry.terraform.io/old/acme".to_owned(),
        type_name: type_name.to_owned(),
        schema_version,
        attributes: foreign_state().to_string(),
        private: b"null"[..].into(),
    };
    let (_api, mut core) = taking_over(&foreign_state()).await;
    for type_name in ["acme_widget", "old_widget"] {
        core.set_state(WIDGET, None);
        core.move_state(WIDGET, &source(type_name, 0))
            .await
            .unwrap();
        assert_eq!(next(&mut core, &config()).await, Action::NoOp);
    }
    core.set_state(WIDGET, None);
    for (source, message) in [
        (source("acme_widget", 3), "has schema version 3"),
        (source("acme_rack", 0), "acme_rack"),
    ] {
        let failure = core
            .move_state(WIDGET, &source)
            .await
            .unwrap_err()
            .to_string();
        assert!(failure.contains(message), "{failure}");
    }
}
