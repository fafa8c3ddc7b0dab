//! When a create is sent again as the update, when an update follows the create, and when a create is not sent.

use super::*;
use generator::model::Presence;

fn notes(method: &str, summary: &str, (status, text): (&str, &str)) -> Json {
    let mut document = document(&format!(
        "{method} /widgets/{{key}} text!,email key,text,email {summary}\nget /widgets/{{key}} - key,text,email\ndelete /widgets/{{key}} - -"
    ));
    document["components"]["responses"]["Refusal"] = json!({"description": text});
    document["paths"]["/widgets/{key}"][method]["responses"][status] =
        json!({"$ref": "#/components/responses/Refusal"});
    document
}

#[test]
fn a_create_that_refuses_its_key_is_no_update() {
    for (method, summary, refusal, is_update) in [
        (
            "post",
            "Create a widget",
            ("409", "A widget with this key exists"),
            false,
        ),
        ("post", "Create a widget", ("409", "Conflict"), false),
        (
            "post",
            "Add a widget",
            ("422", "The key is already taken"),
            false,
        ),
        ("put", "", ("400", "The widget already exists"), false),
        (
            "put",
            "Create a widget",
            ("409", "It was changed meanwhile"),
            true,
        ),
        (
            "put",
            "Create a widget",
            ("409", "A widget with this email exists"),
            true,
        ),
        (
            "put",
            "Create a widget",
            ("404", "The shop does not exist"),
            true,
        ),
        (
            "put",
            "Create or update a widget",
            ("409", "Conflict"),
            true,
        ),
    ] {
        for version in 1..=4 {
            let mapping = mapping(version, "");
            let released = regenerated(None, &notes(method, summary, ("400", "Invalid")), &mapping);
            assert!(
                released.resources["acme_widget"]
                    .operations
                    .update
                    .is_some()
            );
            for lock in [None, Some(&released)] {
                let model = regenerated(lock, &notes(method, summary, refusal), &mapping);
                let widget = &model.resources["acme_widget"];
                let found = (
                    widget.operations.update.is_some(),
                    !widget.attributes["text"].replaces,
                );
                assert_eq!(
                    found,
                    (is_update, is_update),
                    "{version} {summary} {refusal:?}"
                );
            }
        }
    }
}

#[tokio::test]
async fn an_update_after_the_create_takes_nothing_from_it() {
    let mut document =
        document("crud /widgets Widget=id,name!,label,zone,stamp Widget=id,name!,label,zone,stamp");
    for name in ["id", "stamp"] {
        document["components"]["schemas"]["Widget"]["properties"][name]["readOnly"] = json!(true);
    }
    let mapping = mapping(4, "then: [{when: create, call: 'PUT /widgets/{id}'}]");
    let model = regenerated(None, &document, &mapping);
    assert_eq!(
        model.resources["acme_widget"].attributes["stamp"].presence,
        Presence::Computed
    );
    let mut api = api(&document, &mapping, |store, line, body| match line {
        "POST /widgets" if body["name"].is_null() || body["zone"].is_null() => (400, json!({})),
        "POST /widgets" => store.editing(line, body, |widget| widget["label"] = json!("Untitled")),
        _ => store.respond(line, body),
    })
    .await;
    let config = json!({"name": "a", "label": "Desk", "zone": "eu"});
    assert_eq!(api.apply(&config).await, "");
    assert_eq!(api.first()["label"], "Desk");
}

#[tokio::test]
async fn a_create_whose_find_is_ambiguous_is_not_sent() {
    let document = document(
        "post /widgets name! -\nget /widgets - *Widget=id,name\nget /widgets/{id} - Widget=id,name\ndelete /widgets/{id} - -",
    );
    let mapping = mapping(4, "find: {list: GET /widgets, where: {name: name}}");
    let twins = json!([{"id": "w1", "name": "a"}, {"id": "w2", "name": "a"}]);
    let mut api = api(&document, &mapping, move |_, _, _| (200, twins.clone())).await;
    let error = api.try_apply(&json!({"name": "a"})).await.unwrap_err();
    assert!(error.contains("Nothing was created"), "{error}");
    assert_eq!(api.lines(), ["GET /widgets"]);
}

#[tokio::test]
async fn a_computed_value_that_an_update_clears_is_no_unconfirmed_write() {
    let calls = "crud /widgets name! Widget=id,name,created_at";
    let respond = |object: &mut Json, line: &str, body: &Json| {
        match line {
            "POST /widgets" => {
                *object = json!({"id": "w1", "name": body["name"], "created_at": "noon"})
            }
            "PUT /widgets/w1" => *object = json!({"id": "w1", "name": body["name"]}),
            "GET /widgets/w1" => {}
            _ => return None,
        }
        Some((200, object.clone()))
    };
    let entry = mapping(7, "attributes: {created_at: {stable: true}}");
    let mut api = serving(&document(calls), &entry, respond).await;
    api.converges(&json!({"name": "one"})).await;
    let warnings = api.apply(&json!({"name": "two"})).await;
    assert_eq!(warnings, "");
    let plan = api.plan(&json!({"name": "two"})).await;
    assert!(plan.warnings.is_empty(), "{:?}", plan.warnings);
}
