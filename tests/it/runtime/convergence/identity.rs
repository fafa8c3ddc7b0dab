//! Which value addresses an object, who assigns it, and what a rename or a task does to it.

use super::{WIDGET, attach};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use tfsdk_testing::{Action, Core};

const UUID: &str = "3f0c1a52-7b1e-4c55-9d10-6a2f8e4b7c01";

fn object(required: &[&str], properties: Json) -> Json {
    json!({"type": "object", "required": required, "properties": properties})
}

fn body(schema: &Json) -> Json {
    json!({"description": "", "content": {"application/json": {"schema": schema}}})
}

fn text() -> Json {
    json!({"type": "string"})
}

/// `/widgets/{PARAMETER}`, with the schemas of the create, the `PUT` and the responses.
fn document(mut parameter: Json, [create, update, read]: [&Json; 3]) -> Json {
    let item = format!("/widgets/{{{}}}", parameter["name"].as_str().unwrap());
    (parameter["in"], parameter["required"]) = (json!("path"), json!(true));
    let write = |schema| json!({"requestBody": body(schema), "responses": {"200": body(read)}});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": {
        "/widgets": {"post": write(create)},
        item: {
            "parameters": [parameter],
            "get": {"responses": {"200": body(read)}},
            "put": write(update),
            "delete": {"responses": {"204": {"description": ""}}},
        },
    }})
}

struct Shop {
    core: Core,
    api: FakeApi,
    widgets: Arc<Mutex<BTreeMap<String, Json>>>,
}

/// A server that adds `assigned` to a new widget, and addresses it by its member `key` as updates leave it.
async fn shop(document: &Json, mapping: &str, key: &'static str, assigned: Json) -> Shop {
    let widgets = Arc::<Mutex<BTreeMap<String, Json>>>::default();
    let shared = widgets.clone();
    let api = FakeApi::scripted(move |line, body| {
        let mut widgets = shared.lock().unwrap();
        let (method, path) = line.split_once(" /widgets").unwrap();
        let id = path.trim_start_matches('/');
        let mut widget = match (method, widgets.get(id).cloned()) {
            ("POST", _) => json!({}),
            ("GET", None) if id.is_empty() => return (405, json!({})),
            (_, None) => return (404, json!({"message": "no such widget"})),
            ("GET", Some(widget)) => return (200, widget),
            (_, Some(_)) => widgets.remove(id).unwrap(),
        };
        let Some(sent) = body.as_object() else {
            return (204, Json::Null);
        };
        let members = widget.as_object_mut().unwrap();
        members.extend(sent.clone());
        members.extend(assigned.as_object().unwrap().clone());
        let id = widget[key]
            .as_str()
            .map_or_else(|| widget[key].to_string(), str::to_owned);
        widgets.insert(id.rsplit('/').next().unwrap().to_owned(), widget.clone());
        (200, widget)
    });
    Shop {
        core: attach(document, mapping, &api.url).await,
        api,
        widgets,
    }
}

impl Shop {
    async fn name(&mut self, name: &str) -> Action {
        self.core
            .apply(WIDGET, json!({"name": name}))
            .await
            .unwrap()
            .action
    }

    fn keys(&self) -> Vec<String> {
        self.widgets.lock().unwrap().keys().cloned().collect()
    }
}

fn named() -> Json {
    object(&["name"], json!({"name": text()}))
}

/// The name is the id, and an option of the update.
fn renamable() -> Json {
    let update = object(&[], json!({"name": text()}));
    document(
        json!({"name": "name", "schema": text()}),
        [&named(), &update, &named()],
    )
}

#[tokio::test]
async fn a_name_never_fills_a_parameter_of_another_type() {
    for (schema, id) in [
        (json!({"type": "string", "format": "uuid"}), UUID),
        (json!({"type": "integer"}), "17"),
    ] {
        let parameter = json!({"name": "shop_id", "schema": schema});
        let link = json!({"href": format!("/widgets/{id}")});
        let mut shop = shop(&document(parameter, [&named(); 3]), "", "href", link).await;
        shop.name("a").await;
        assert_eq!(shop.name("b").await, Action::Update);
        shop.core.destroy(WIDGET).await.unwrap();
        assert_eq!(shop.keys(), [""; 0]);
    }
}

#[tokio::test]
async fn an_id_line_beats_every_property() {
    let read = object(&[], json!({"id": text(), "handle": text(), "name": text()}));
    let mut open = named();
    open["additionalProperties"] = json!(true);
    for read in [&read, &open] {
        let document = document(
            json!({"name": "shop", "schema": text()}),
            [&named(), &named(), read],
        );
        let mapping = "resources: {widget: {at: /widgets, id: /handle}}";
        let mut shop = shop(
            &document,
            mapping,
            "handle",
            json!({"id": "other", "handle": "h1"}),
        )
        .await;
        shop.name("a").await;
        assert_eq!(shop.name("b").await, Action::Update);
        shop.core.destroy(WIDGET).await.unwrap();
        assert_eq!(shop.keys(), [""; 0]);
    }
}

#[tokio::test]
async fn a_stable_id_beats_a_name() {
    let read = object(&["id", "name"], json!({"id": text(), "name": text()}));
    for parameter in [
        json!({"name": "widget_name_or_id", "schema": text()}),
        json!({"name": "name", "schema": text(), "description": "The ID or the name of a widget."}),
    ] {
        let document = document(parameter, [&named(), &named(), &read]);
        let mut shop = shop(&document, "", "id", json!({"id": UUID})).await;
        shop.name("a").await;
        assert_eq!(shop.name("b").await, Action::Update);
        shop.core.set_state(WIDGET, None);
        shop.core.import(WIDGET, UUID).await.unwrap();
        assert_eq!(shop.name("b").await, Action::NoOp);
    }
}

#[tokio::test]
async fn a_server_assigned_id_is_sent_but_not_configured() {
    let whole = object(
        &["name"],
        json!({"id": {"type": "integer"}, "name": text()}),
    );
    let shared = json!({"$ref": "#/components/schemas/Widget"});
    for create in [&named(), &shared] {
        let parameter = json!({"name": "id", "schema": {"type": "integer"}});
        let mut document = document(parameter, [create, &shared, &shared]);
        document["components"] = json!({"schemas": {"Widget": whole}});
        let mut shop = shop(&document, "", "id", json!({"id": 7})).await;
        assert!(
            shop.core
                .plan(WIDGET, json!({"name": "a", "id": 3}))
                .await
                .is_err()
        );
        shop.name("a").await;
        shop.api.take();
        shop.name("b").await;
        let sent = shop
            .api
            .take()
            .into_iter()
            .find(|(line, _)| line.starts_with("PUT"));
        assert_eq!(sent.unwrap().1, json!({"id": 7, "name": "b"}));
    }
}

#[tokio::test]
async fn a_rename_happens_in_place_where_the_update_offers_it() {
    let parameter = json!({"name": "name", "schema": text()});
    for (document, action) in [
        (renamable(), Action::Update),
        (document(parameter, [&named(); 3]), Action::Replace),
    ] {
        let mut shop = shop(&document, "", "name", json!({})).await;
        shop.core.allow_identity_changes();
        shop.name("a").await;
        assert_eq!(shop.name("b").await, action);
        assert_eq!(shop.keys(), ["b"]);
        assert_eq!(shop.name("b").await, Action::NoOp);
    }
}

#[tokio::test]
async fn a_rename_that_is_ignored_or_taken_keeps_the_old_name() {
    for (is_taken, message) in [
        (false, "still has its old `name`"),
        (true, "Another object"),
    ] {
        let mut shop = shop(&renamable(), "", "name", json!({"name": "a"})).await;
        shop.core.allow_identity_changes();
        shop.name("a").await;
        if is_taken {
            shop.widgets
                .lock()
                .unwrap()
                .insert("b".to_owned(), json!({"name": "b"}));
        }
        let failure = shop
            .core
            .apply(WIDGET, json!({"name": "b"}))
            .await
            .unwrap_err();
        assert!(failure.to_string().contains(message), "{failure}");
        shop.core.destroy(WIDGET).await.unwrap();
        assert_eq!(shop.keys(), Vec::from_iter(is_taken.then_some("b")));
    }
}

#[tokio::test]
async fn the_task_of_a_receipt_is_followed_to_its_end() {
    let states = json!({"type": "string", "enum": ["queued", "succeeded", "failed"]});
    for (status, code, member, path, mapping) in [
        (&states, "202", "taskId", "/tasks/{taskId}", ""),
        (&states, "200", "task_uid", "/tasks/{uid}", "version: 1"),
        (&text(), "202", "job_id", "/jobs/{id}/status", ""),
        (&states, "202", "id", "/operations/{id}", ""),
    ] {
        let task = object(&[], json!({"id": text(), "status": status}));
        let receipt = object(&[], json!({member: text(), "status": status}));
        let mut document = renamable();
        document["paths"]["/widgets"]["post"]["responses"] = json!({code: body(&receipt)});
        let name = path.split(['{', '}']).nth(1).unwrap();
        document["paths"][path] = json!({"get": {
            "parameters": [{"name": name, "in": "path", "required": true, "schema": text()}],
            "responses": {"200": body(&task)},
        }});
        let poll = format!("GET {}", path.replace(&format!("{{{name}}}"), "t1"));
        let mut states = ["queued", "failed"].into_iter();
        let api = FakeApi::scripted(move |line, _| match line {
            "POST /widgets" => (202, json!({member: "t1", "status": "queued"})),
            _ if line == poll => (
                200,
                json!({"status": states.next(), "message": "out of paint"}),
            ),
            _ => (404, json!({})),
        });
        let mut core = attach(&document, mapping, &api.url).await;
        let failure = core.apply(WIDGET, json!({"name": "a"})).await.unwrap_err();
        assert!(
            failure.to_string().contains("out of paint"),
            "{path}: {failure}"
        );
    }
}

#[tokio::test]
async fn an_upsert_that_returns_an_existing_object_records_nothing() {
    let read = object(&["id", "name"], json!({"id": text(), "name": text()}));
    let mut document = document(
        json!({"name": "id", "schema": text()}),
        [&named(), &named(), &read],
    );
    let list = json!({"type": "array", "items": read});
    document["paths"]["/widgets"]["get"] = json!({"responses": {"200": body(&list)}});
    document["paths"]["/widgets"]["post"]["responses"]["201"] = body(&read);
    let api = FakeApi::scripted(|line, _| match line {
        "GET /widgets" => (200, json!([{"id": "7", "name": "a"}])),
        _ => (200, json!({"id": "7", "name": "a"})),
    });
    let mut core = attach(&document, "", &api.url).await;
    let failure = core.apply(WIDGET, json!({"name": "a"})).await.unwrap_err();
    assert!(failure.to_string().contains("already existed"), "{failure}");
    assert!(core.state(WIDGET).is_none());
}
