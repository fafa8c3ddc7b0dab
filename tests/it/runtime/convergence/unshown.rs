//! Responses omit a property that the document lists, so a refresh takes its value out of the state. Its removal still
//! ends as the mapping says.

use super::api::{Response, Store, api, content, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn hide_notes(json: &mut Json) {
    match json {
        Json::Array(elements) => elements.iter_mut().for_each(hide_notes),
        Json::Object(members) => {
            members.remove("note");
            members.values_mut().for_each(hide_notes);
        }
        _ => {}
    }
}

fn without_notes(store: &mut Store, line: &str, body: &Json) -> Response {
    let (status, mut response) = store.respond(line, body);
    hide_notes(&mut response);
    (status, response)
}

fn rule() -> Json {
    json!({"type": "object", "required": ["name"], "properties": {"name": text(), "note": text()}})
}

fn rules(notes: [(&str, Option<&str>); 3]) -> Json {
    let rule = |(name, note): (&str, Option<&str>)| match note {
        Some(note) => json!({"name": name, "note": note}),
        None => json!({"name": name}),
    };
    notes.into_iter().map(rule).collect()
}

const FIRST: [(&str, Option<&str>); 3] = [("db", Some("old")), ("ssh", None), ("web", Some("on"))];
const SECOND: [(&str, Option<&str>); 3] = [("db", None), ("ssh", None), ("web", Some("on"))];

#[tokio::test]
async fn a_member_that_is_left_to_the_server_stays_beside_a_configured_one() {
    let document = document("put", json!({"rules": {"type": "array", "items": rule()}}));
    let mapping = "resources: {widget: {attributes: {rules.note: {default: server}}}}";
    let mut api = api(&document, mapping, without_notes).await;
    api.apply(&json!({"name": "a", "rules": rules(FIRST)}))
        .await;
    api.apply(&json!({"name": "a", "rules": rules(SECOND)}))
        .await;
    assert_eq!(api.first()["rules"], rules(FIRST));

    // The value follows its element, also once no other configures one.
    let reversed = rules([("web", None), ("ssh", None), ("db", None)]);
    for name in ["b", "c"] {
        api.converges(&json!({"name": name, "rules": reversed}))
            .await;
        let kept = rules([("web", Some("on")), ("ssh", None), ("db", Some("old"))]);
        assert_eq!(api.first()["rules"], kept, "{name}");
    }
}

#[tokio::test]
async fn a_removed_member_is_cleared_beside_a_configured_one() {
    let by_name = json!({"type": "object", "additionalProperties": rule()});
    let mut document = document("patch", json!({"rules": by_name}));
    let request = &mut document["paths"]["/widgets/{id}"]["patch"]["requestBody"]["content"];
    *request = json!({"application/merge-patch+json": request["application/json"]});
    let merging = |store: &mut Store, line: &str, body: &Json| {
        if !line.starts_with("PATCH") {
            return without_notes(store, line, body);
        }
        crate::random::sweep::patch::merge(store.widgets.get_mut("w1").unwrap(), body);
        without_notes(store, "GET /widgets/w1", &Json::Null)
    };
    let mapping = "resources: {widget: {attributes: {rules.note: {optional: true}}}}";
    let mut api = api(&document, mapping, merging).await;
    for notes in [FIRST, SECOND] {
        let rules = rules(notes);
        let rules = json!({"db": rules[0], "ssh": rules[1], "web": rules[2]});
        api.apply(&json!({"name": "a", "rules": rules})).await;
    }
    let stored = &api.first()["rules"];
    let notes = ["db", "ssh", "web"].map(|name| &stored[name]["note"]);
    assert_eq!(json!(notes), json!(["", null, "on"]));
}

/// Writes the rules of the widget one by one.
fn with_rule_requests(store: &mut Store, line: &str, body: &Json) -> Response {
    let Some((_, name)) = line.split_once("/rules") else {
        return without_notes(store, line, body);
    };
    let stored = &mut store.widgets.get_mut("w1").unwrap()["rules"];
    let mut rules = stored.as_array().cloned().unwrap_or_default();
    let name = name.trim_start_matches('/');
    match rules.iter_mut().find(|rule| rule["name"] == name) {
        Some(rule) => *rule = body.clone(),
        None => rules.push(body.clone()),
    }
    *stored = json!(rules);
    (204, Json::Null)
}

#[tokio::test]
async fn an_element_with_its_own_requests_keeps_or_loses_the_member() {
    let mut document = document("put", json!({}));
    let paths = &mut document["paths"];
    let read = &mut paths["/widgets/{id}"]["get"]["responses"]["200"]["content"];
    read["application/json"]["schema"]["properties"]["rules"] =
        json!({"type": "array", "items": rule()});
    let done = json!({"204": {"description": ""}});
    let write = json!({"requestBody": content(&rule()), "responses": done});
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text()});
    paths["/widgets/{id}/rules"] = json!({"parameters": [parameter("id")], "post": write});
    paths["/widgets/{id}/rules/{name}"] = json!({
        "parameters": [parameter("id"), parameter("name")],
        "put": write,
        "delete": {"responses": done},
    });
    for (line, stored) in [
        (json!({"optional": true}), SECOND),
        (json!({"default": "server"}), FIRST),
    ] {
        let members = json!({"rules": {
            "key": "name",
            "add": "POST /widgets/{id}/rules",
            "update": "PUT /widgets/{id}/rules/{name}",
            "remove": "DELETE /widgets/{id}/rules/{name}",
        }});
        let widget = json!({"members": members, "attributes": {"rules.note": line}});
        let mapping = json!({"resources": {"widget": widget}}).to_string();
        let mut api = api(&document, &mapping, with_rule_requests).await;
        for notes in [FIRST, SECOND] {
            api.apply(&json!({"name": "a", "rules": rules(notes)}))
                .await;
        }
        assert_eq!(api.first()["rules"], rules(stored), "{line}");
    }
}

#[tokio::test]
async fn the_removal_of_a_computed_argument_plans_an_update() {
    for method in ["put", "patch"] {
        let note = json!({"type": "string", "default": "none"});
        let document = document(method, json!({"note": note}));
        let mut api = api(&document, "", without_notes).await;
        api.apply(&json!({"name": "a", "note": "old"})).await;
        let removed = json!({"name": "a"});
        api.plan(&removed).await.expect(Action::Update);
        api.converges(&removed).await;
        assert_eq!(api.first()["note"], "none", "{method}");
    }
}

#[tokio::test]
async fn an_empty_value_clears_an_argument_whose_removal_shows_no_diff() {
    let document = document("patch", json!({"note": text()}));
    let mapping = "resources: {widget: {attributes: {note: {optional: true}}}}";
    let mut api = api(&document, mapping, without_notes).await;
    api.apply(&json!({"name": "a", "note": "old"})).await;
    let plan = api.plan(&json!({"name": "a"})).await;
    assert!(plan.warnings[0].detail.contains("apply an empty value"));
    api.converges(&json!({"name": "a", "note": ""})).await;
    assert_eq!(api.first()["note"], "");
    api.converges(&json!({"name": "a"})).await;
}
