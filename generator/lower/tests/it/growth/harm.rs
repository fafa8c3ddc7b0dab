//! A lock keeps no resource that leaves objects behind, or takes those of others, without an error.

use super::model;
use crate::model::{Provider, Told};
use serde_json::{Value, json};

fn object(properties: Value, required: &[&str]) -> Value {
    json!({"type": "object", "properties": properties, "required": required})
}

fn content(schema: &Value) -> Value {
    json!({"description": "OK", "content": {"application/json": {"schema": schema}}})
}

fn text() -> Value {
    json!({"type": "string"})
}

fn assigned() -> Value {
    json!({"type": "string", "readOnly": true})
}

fn write(summary: &str, request: &Value, response: &Value) -> Value {
    json!({"summary": summary, "requestBody": content(request), "responses": {"200": content(response)}})
}

fn delete() -> Value {
    json!({"responses": {"204": {"description": "Deleted"}}})
}

fn document(mut paths: Value) -> String {
    for (path, item) in paths.as_object_mut().expect("paths") {
        let names = path
            .split('{')
            .filter_map(|rest| Some(rest.split_once('}')?.0));
        let declare =
            |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
        item["parameters"] = names.map(declare).collect();
    }
    json!({"openapi": "3.0.3", "info": {"title": "Farm", "version": "1"}, "paths": paths})
        .to_string()
}

#[test]
fn a_create_that_returns_the_parent_stops_until_the_mapping_locates_the_id() {
    let alarm = object(json!({"id": assigned(), "phone": text()}), &[]);
    let barn = object(
        json!({"id": assigned(), "name": text(), "alarm": alarm}),
        &[],
    );
    let returning = |response: &Value| {
        let request = object(json!({"phone": text()}), &["phone"]);
        document(json!({
            "/barns/{barn_id}": {"get": {"responses": {"200": content(&barn)}}},
            "/barns/{barn_id}/alarms": {"post": write("Create an alarm", &request, response)},
            "/barns/{barn_id}/alarms/{alarm_id}": {"delete": delete()},
        }))
    };
    let listed = "resources: {alarm: {at: '/barns/{barn_id}/alarms'}}";
    let lock = model(&returning(&alarm), listed, None).expect("a lock");
    let regenerate = |mapping| model(&returning(&barn), mapping, Some(&lock));

    for mapping in [listed, ""] {
        let error = regenerate(mapping).expect_err(mapping);
        assert!(error.contains("leaves the object behind"), "{error}");
    }
    let located = "resources: {alarm: {at: '/barns/{barn_id}/alarms', id: /alarm/id}}";
    let provider = regenerate(located).expect("a provider");
    let create = &provider.resources["acme_alarm"].operations.create;
    assert_eq!(create.told, Some(Told::Answer("/alarm/id".to_owned())));
    let ignored = regenerate("ignore: ['POST /barns/{barn_id}/alarms']").expect("a provider");
    assert!(ignored.resources.is_empty());
}

#[test]
fn a_key_that_no_read_verifies_stops_until_the_mapping_decides() {
    let request = object(json!({"name": text()}), &["name"]);
    let meter = object(json!({"id": assigned(), "name": text()}), &[]);
    let document = document(json!({
        "/meters": {"post": write("Create a meter", &request, &meter)},
        "/meters/{meter_id}": {"delete": delete()},
    }));
    let lower = |line: &str, lock: Option<&Provider>| {
        let mapping = format!("resources: {{meter: {{at: /meters, {line}}}}}");
        model(&document, &mapping, lock)
    };
    // The lock has `name` for the key, although its mapping had no such line.
    let mut lock = lower("id: name", None).expect("a lock");
    let inferred = lower("", None).expect("a provider");
    let locked = lock.resources.get_mut("acme_meter").expect("the meter");
    locked
        .reasons
        .clone_from(&inferred.resources["acme_meter"].reasons);

    let error = lower("", Some(&lock)).expect_err("no provider");
    assert!(error.contains("with `name` instead of `id`"), "{error}");
    for key in ["id", "name"] {
        let line = format!("id: {key}");
        let settled = lower(&line, Some(&lock)).expect(key);
        let again = lower(&line, Some(&settled)).expect(key);
        assert_eq!(again.resources["acme_meter"].import, [key]);
    }
}

fn memberships(is_listed: bool) -> String {
    let membership = object(
        json!({"userId": text(), "role": text()}),
        &["userId", "role"],
    );
    let read = if is_listed {
        json!({"memberships": {"type": "array", "items": membership}})
    } else {
        json!({"role": text()})
    };
    let mut delete = delete();
    delete["requestBody"] = content(&object(json!({"userId": text()}), &["userId"]));
    document(json!({"/company/memberships": {
        "get": {"responses": {"200": content(&object(read, &[]))}},
        "put": write("Create or update a membership", &membership, &membership),
        "delete": delete,
    }}))
}

#[test]
fn an_element_that_is_locked_as_a_singleton_stops_until_the_read_finds_it() {
    let lock = model(&memberships(false), "", None).expect("a lock");
    let error = model(&memberships(true), "", Some(&lock)).expect_err("no provider");
    assert!(error.contains("for a singleton"), "{error}");

    let mapping = "resources: {memberships: {read: {list: GET /company/memberships, where: {userId: user_id}}}}";
    let provider = model(&memberships(true), mapping, Some(&lock)).expect("a provider");
    assert_eq!(provider.resources["acme_memberships"].import, ["user_id"]);
}

#[test]
fn an_object_with_its_own_id_is_no_singleton() {
    // An option of the delete is also in the create, and in a list inside the object.
    let option = object(json!({"userId": text()}), &["userId"]);
    let seats = json!({"type": "array", "items": option});
    let team = object(
        json!({"id": assigned(), "name": text(), "seats": seats}),
        &[],
    );
    let request = object(json!({"name": text(), "userId": text()}), &["userId"]);
    let mut delete = delete();
    delete["requestBody"] = content(&option);
    let document = document(json!({
        "/teams": {"post": write("Create a team", &request, &team)},
        "/teams/{id}": {"get": {"responses": {"200": content(&team)}}, "delete": delete},
    }));
    let lock = model(&document, "", None).expect("a lock");
    let provider = model(&document, "", Some(&lock)).expect("a provider");
    assert_eq!(provider.resources["acme_team"].import, ["id"]);
}

#[test]
fn the_key_of_an_upsert_forces_replacement_despite_the_lock() {
    let document = memberships(false);
    let mut lock = model(&document, "", None).expect("a lock");
    let locked = lock
        .resources
        .get_mut("acme_memberships")
        .expect("the resource");
    locked
        .attributes
        .get_mut("user_id")
        .expect("the key")
        .replaces = false;
    let provider = model(&document, "", Some(&lock)).expect("a provider");
    assert!(provider.resources["acme_memberships"].attributes["user_id"].replaces);
}
