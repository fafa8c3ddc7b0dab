//! An update leaves the values that the resource does not offer as the server has them. `sweep::inferred` draws the
//! common shapes.

use super::api::{Api, Response, Store, api, content, document};
use serde_json::{Value as Json, json};

const FORM: &str = "application/x-www-form-urlencoded";

/// Stores each `PUT` in place of the widget.
fn replacing(store: &mut Store, line: &str, body: &Json) -> Response {
    if line.starts_with("PUT") {
        store.widgets.insert("w1".to_owned(), json!({"id": "w1"}));
    }
    store.respond(line, body)
}

fn with_sailors() -> Json {
    let text = json!({"type": "string"});
    let sailor = json!({"$ref": "#/components/schemas/Sailor"});
    let mut document = document(
        "put",
        json!({"sailors": {"type": "array", "items": sailor}}),
    );
    document["components"]["schemas"]["Sailor"] =
        json!({"type": "object", "properties": {"id": text, "rank": text, "pin": text}});
    document["paths"]["/sailors"] =
        json!({"post": {"requestBody": content(&sailor), "responses": {"200": content(&sailor)}}});
    document["paths"]["/sailors/{id}"] = json!({"get": {"responses": {"200": content(&sailor)}},
        "parameters": [{"name": "id", "in": "path", "required": true, "schema": text}]});
    document
}

/// Creates a widget with two sailors, of whom another client promotes the second.
async fn promote(api: &mut Api) {
    api.converges(&json!({"name": "a", "sailor_ids": ["s1", "s2"]}))
        .await;
    api.set(
        "sailors",
        json!([{"id": "s1"}, {"id": "s2", "rank": "captain"}]),
    );
}

#[tokio::test]
async fn a_reference_keeps_its_values_in_an_echo() {
    let mapping = "{version: 5, resources: {widget: {update: {body: echo}}}}";
    let mut api = api(&with_sailors(), mapping, replacing).await;
    promote(&mut api).await;
    api.converges(&json!({"name": "b", "sailor_ids": ["s2", "s3"]}))
        .await;
    assert_eq!(
        api.first()["sailors"],
        json!([{"id": "s2", "rank": "captain"}, {"id": "s3"}])
    );
}

#[tokio::test]
async fn a_reference_of_the_mapping_keeps_its_values_in_an_earlier_version() {
    let mapping = "{version: 4, resources: {widget: {attributes:
        {sailor_ids: {from: sailors.*.id, to: sailors.*.id}}}}}";
    let mut api = api(&with_sailors(), mapping, replacing).await;
    promote(&mut api).await;
    api.converges(&json!({"name": "b", "sailor_ids": ["s1", "s2"]}))
        .await;
    assert_eq!(api.first()["sailors"][1]["rank"], "captain");
}

#[tokio::test]
async fn a_refused_value_of_a_reference_is_not_dropped_without_evidence() {
    let refusing = |store: &mut Store, line: &str, body: &Json| {
        if body.to_string().contains("rank") {
            return (400, json!({"message": "rank is too high"}));
        }
        replacing(store, line, body)
    };
    let mut api = api(&with_sailors(), "version: 5", refusing).await;
    promote(&mut api).await;
    let before = api.first();
    let result = api
        .try_apply(&json!({"name": "b", "sailor_ids": ["s1", "s2"]}))
        .await;
    assert!(result.unwrap_err().contains("rank is too high"));
    assert_eq!(api.first(), before);
}

#[tokio::test]
async fn a_mask_in_a_reference_is_not_sent_back() {
    let mut api = api(&with_sailors(), "version: 5", replacing).await;
    promote(&mut api).await;
    api.set(
        "sailors",
        json!([{"id": "s1", "rank": "cook", "pin": "********"}]),
    );
    api.stops(&json!({"name": "b", "sailor_ids": ["s1"]}), "`sailor")
        .await;
}

fn described(description: &str) -> Json {
    let berth = json!({"type": "string", "description": description});
    let mut document = document("put", json!({"berth": berth}));
    let write = document["paths"]["/widgets"]["post"]["requestBody"].take();
    document["components"]["schemas"]["Widget"] =
        write["content"]["application/json"]["schema"].clone();
    let widget = content(&json!({"$ref": "#/components/schemas/Widget"}));
    let read = json!({"responses": {"200": widget}});
    let write = json!({"requestBody": widget, "responses": {"200": widget}});
    document["paths"]["/widgets"] = json!({"post": write});
    let item = &mut document["paths"]["/widgets/{id}"];
    (item["get"], item["put"]) = (read, write);
    document
}

/// The update of a widget whose `berth` changes from `north` to `berth` between the plan and the apply.
async fn update_after_change(document: &Json, berth: Json) -> fake_api::Request {
    let mut api = api(document, "version: 5", |store, line, body| match line {
        "PUT /widgets/w1" => store.respond(line, &json!({"name": "b"})),
        _ => store.respond(line, body),
    })
    .await;
    api.converges(&json!({"name": "a"})).await;
    api.set("berth", json!("north"));
    let config = json!({"name": "b"});
    let plan = api.plan(&config).await;
    api.set("berth", berth);
    api.core.apply_plan(&plan, config).await.unwrap();
    let mut requests = api.server.requests().into_iter();
    requests.find(|request| request.method() == "PUT").unwrap()
}

#[tokio::test]
async fn a_withheld_value_that_someone_has_removed_stays_removed() {
    let document = described("Calculated by the server.");
    let update = update_after_change(&document, Json::Null).await;
    assert_eq!(update.json(), json!({"name": "b"}));
}

#[tokio::test]
async fn a_form_has_a_withheld_value_as_the_server_has_it() {
    let mut document = described("Calculated by the server.");
    let content = &mut document["paths"]["/widgets/{id}"]["put"]["requestBody"]["content"];
    *content = json!({FORM: content["application/json"]});
    let update = update_after_change(&document, json!("south")).await;
    assert!(
        update.form().contains(&("berth".into(), "south".into())),
        "{}",
        update.summary()
    );
}

#[tokio::test]
async fn a_value_that_is_described_as_read_only_is_not_sent_back() {
    let document = described("The place in the harbour (output only).");
    let update = update_after_change(&document, json!("south")).await;
    assert_eq!(update.json(), json!({"name": "b"}));
}

#[tokio::test]
async fn an_update_keeps_a_value_that_it_takes_whatever_the_mapping_makes_of_it() {
    let text = json!({"type": "string"});
    let labels = json!({"type": "object", "additionalProperties": text});
    let spec =
        json!({"type": "object", "properties": {"size": text, "zone": text, "labels": labels}});
    let properties = json!({"labels": labels, "note": text, "spec": spec, "parts": {"type": "array", "items": spec}});
    let theirs = json!({"team": "b"});
    for (address, place, value) in [
        ("labels", "/labels", &theirs),
        ("note", "/note", &json!("theirs")),
        ("spec.zone", "/spec/zone", &json!("north")),
        ("spec.labels", "/spec/labels", &theirs),
        ("parts.zone", "/parts/0/zone", &json!("north")),
    ] {
        for line in [
            "computed: true",
            "computed: true, optional: true",
            "ignore: true",
        ] {
            for method in ["put", "patch"] {
                let mapping =
                    format!("resources: {{widget: {{attributes: {{{address}: {{{line}}}}}}}}}");
                let mut api = api(&document(method, properties.clone()), &mapping, replacing).await;
                let config = |name, size| json!({"name": name, "spec": {"size": size}, "parts": [{"size": "s"}]});
                api.converges(&config("a", "s")).await;
                let (parent, name) = place.rsplit_once('/').unwrap();
                api.store()
                    .widgets
                    .get_mut("w1")
                    .unwrap()
                    .pointer_mut(parent)
                    .unwrap()[name] = value.clone();
                api.converges(&config("b", "m")).await;
                assert_eq!(
                    api.first().pointer(place),
                    Some(value),
                    "{method} {mapping}"
                );
            }
        }
    }
}

#[tokio::test]
async fn the_first_write_of_a_singleton_keeps_a_computed_value_that_it_takes() {
    let text = json!({"type": "string"});
    let settings = content(&json!({"type": "object", "properties": {"title": text, "note": text}}));
    let mut document = document("", json!({}));
    document["paths"] = json!({"/settings": {"get": {"responses": {"200": settings}},
        "put": {"requestBody": settings, "responses": {"200": settings}}}});
    let mapping = "resources: {settings: {attributes: {note: {computed: true}}}}";
    let mut api = api(&document, mapping, |store, line, body| {
        replacing(store, &line.replace("/settings", "/widgets/w1"), body)
    })
    .await;
    api.store()
        .respond("POST /widgets", &json!({"note": "theirs"}));
    api.core
        .apply("acme_settings.s", json!({"title": "a"}))
        .await
        .unwrap();
    assert_eq!(api.first()["note"], "theirs");
}
