//! An apply does what its plan showed, or says that it cannot. `sweep` combines the same keys at random.

use super::api::{Api, Response, Store, api, content, document, text_of};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

pub(super) fn mapping(entry: &str) -> String {
    format!("resources: {{widget: {entry}}}")
}

/// Adds `method /widgets/{id}/part`, which takes `properties`.
pub(super) fn with_part(mut document: Json, method: &str, properties: Json) -> Json {
    let body = content(&json!({"type": "object", "properties": properties}));
    document["paths"]["/widgets/{id}/part"] = json!({
        "parameters": document["paths"]["/widgets/{id}"]["parameters"],
        method: {"requestBody": body, "responses": {"204": {"description": ""}}},
    });
    document
}

/// A server whose responses lack `password`, and whose `PUT` replaces the widget.
pub(super) fn hiding(store: &mut Store, line: &str, body: &Json) -> Response {
    if line == "PUT /widgets/w1" {
        store.widgets.insert("w1".to_owned(), json!({}));
    }
    let (status, mut widget) = store.respond(line, body);
    for place in ["", "/login"] {
        let object = widget.pointer_mut(place).and_then(Json::as_object_mut);
        object.map(|members| members.remove("password"));
    }
    (status, widget)
}

pub(super) fn password() -> Json {
    json!({"type": "string", "writeOnly": true})
}

pub(super) async fn plan_warning(api: &mut Api, config: &Json) -> String {
    text_of(&api.plan(config).await.warnings)
}

#[tokio::test]
async fn an_added_element_is_shown_before_it_is_removed() {
    let rule = json!({"type": "object", "required": ["port"], "properties": {"port": text()}});
    let [own, open] = ["443", "22"].map(|port| json!({"port": port}));
    for (items, own, open) in [(text(), json!("443"), json!("22")), (rule, own, open)] {
        let document = document("put", json!({"rules": {"type": "array", "items": items}}));
        let (config, added) = (json!({"name": "a", "rules": [own]}), json!([open, own]));
        let stored = added.clone();
        let mut api = api(&document, "", move |store, line, body| match line {
            "POST /widgets" => store.editing(line, body, |one| one["rules"] = stored.clone()),
            _ => store.respond(line, body),
        })
        .await;
        assert!(api.apply(&config).await.contains("added elements"));
        assert_eq!(api.first()["rules"], added);
        assert_eq!(api.plan(&config).await.action, Action::Update);
        api.converges(&config).await;
        assert_eq!(api.first()["rules"], config["rules"]);
    }
}

#[tokio::test]
async fn a_removed_create_only_value_that_stays_is_reported() {
    let document = document("", json!({"engraving": text()}));
    let mut api = api(&document, "", Store::respond).await;
    api.converges(&json!({"name": "a", "engraving": "onward"}))
        .await;
    let plan = api.plan(&json!({"name": "a"})).await;
    assert!(
        text_of(&plan.expect(Action::NoOp).warnings)
            .contains("`engraving` is no longer configured")
    );
}

#[tokio::test]
async fn removing_a_document_stores_no_null_members() {
    let document = document(
        "put",
        json!({"layout": {"type": "object", "nullable": true}}),
    );
    let mut api = api(&document, "", |store, line, body| {
        let mut body = body.clone();
        body.as_object_mut()
            .into_iter()
            .for_each(|all| all.retain(|_, one| !one.is_null()));
        store.respond(&line.replace("PUT", "PATCH"), &body)
    })
    .await;
    api.converges(&json!({"name": "a", "layout": r#"{"columns":2}"#}))
        .await;
    api.apply(&json!({"name": "a"})).await;
    assert_eq!(api.first()["layout"], json!({}));
}

#[tokio::test]
async fn an_update_keeps_what_others_have_in_the_elements_of_a_subset() {
    let document = document("put", json!({"layout": {"type": "object"}}));
    let mapping = mapping("{attributes: {layout: {equal: subset}}}");
    let shared = json!({"rows": [{"key": "a", "theirs": true}], "top": 1});
    let stored = shared.clone();
    let mut api = api(&document, &mapping, move |store, line, body| match line {
        "POST /widgets" => store.editing(line, body, |one| one["layout"] = stored.clone()),
        _ => store.respond(line, body),
    })
    .await;
    for name in ["a", "b"] {
        let config = json!({"name": name, "layout": r#"{"rows":[{"key":"a"}]}"#});
        api.converges(&config).await;
        assert_eq!(api.first()["layout"], shared);
    }
}

#[tokio::test]
async fn a_follow_up_is_waited_for_and_its_failure_fails_the_apply() {
    let properties = json!({"flavour": text(), "phase": {"type": "string", "readOnly": true}});
    let entry = "{then: ['PUT /widgets/{id}/part'], wait: {field: phase, done: [live], fail: [broken], every: 10ms}}";
    for update in ["patch", ""] {
        let document = with_part(
            document(update, properties.clone()),
            "put",
            json!({"flavour": text()}),
        );
        let mut api = api(&document, &mapping(entry), |store, line, body| match line {
            "PUT /widgets/w1/part" => {
                store.respond("PATCH /widgets/w1", &json!({"phase": "broken"}))
            }
            _ => store.editing(line, body, |widget| widget["phase"] = json!("live")),
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        let error = api
            .try_apply(&json!({"name": "a", "flavour": "mint"}))
            .await;
        assert!(error.unwrap_err().contains("broken"), "{update}");
    }
}

#[tokio::test]
async fn a_create_fails_for_an_unreadable_value_that_only_an_update_sends() {
    let document = with_part(
        document("patch", json!({})),
        "put",
        json!({"password": text()}),
    );
    let entry = "{then: [{when: update, call: 'PUT /widgets/{id}/part'}]}";
    let mut api = api(&document, &mapping(entry), hiding).await;
    let error = api
        .fails(&json!({"name": "a", "password": "open sesame"}))
        .await;
    assert!(
        error.contains("`password` was not sent") && !error.contains("sesame"),
        "{error}"
    );
}

#[tokio::test]
async fn a_full_update_keeps_the_members_that_have_requests_of_their_own() {
    let mut document = document("put", json!({"users": {"type": "array", "items": text()}}));
    let parameters = ["id", "user"]
        .map(|name| json!({"name": name, "in": "path", "required": true, "schema": text()}));
    let edit = json!({"responses": {"204": {"description": ""}}});
    let path = "/widgets/{id}/users/{user}";
    document["paths"][path] = json!({"parameters": parameters, "put": edit, "delete": edit});
    let entry = format!("{{members: {{users: {{add: 'PUT {path}', remove: 'DELETE {path}'}}}}}}");
    let mut api = api(&document, &mapping(&entry), |store, line, body| {
        let (status, mut widget) = hiding(store, line, body);
        if !widget.is_array() {
            widget["id"] = json!("w1");
        }
        (status, widget)
    })
    .await;
    api.converges(&json!({"name": "a", "users": ["ann"]})).await;
    api.converges(&json!({"name": "b"})).await;
    assert_eq!(api.first()["users"], json!(["ann"]));
}

#[tokio::test]
async fn a_plan_warns_of_an_unread_element_that_the_template_lacks() {
    let keys = json!({"type": "array", "items": text(), "writeOnly": true});
    let mapping = mapping(r#"{update: {body: {name: "{name}", keys: ["{keys.0}"]}}}"#);
    let mut api = api(
        &document("put", json!({"keys": keys})),
        &mapping,
        Store::respond,
    )
    .await;
    let config = |keys: &[&str]| json!({"name": "a", "keys": keys});
    api.converges(&config(&["first"])).await;
    api.converges(&config(&["second"])).await;
    let warning = plan_warning(&mut api, &config(&["second", "third"])).await;
    assert!(warning.contains("`keys` cannot be updated"), "{warning}");
}

pub(super) fn as_merge_patch(mut document: Json) -> Json {
    let content = &mut document["paths"]["/widgets/{id}"]["patch"]["requestBody"]["content"];
    *content = json!({"application/merge-patch+json": content["application/json"]});
    document
}

/// The bodies of the writes since the last call.
pub(super) fn written(api: &Api) -> Vec<Json> {
    let all = api.server.take().into_iter();
    all.filter(|(line, _)| line.starts_with('P'))
        .map(|(_, body)| body)
        .collect()
}

#[tokio::test]
async fn an_edited_element_of_a_subset_keeps_the_members_of_others_or_fails() {
    let document = as_merge_patch(document("patch", json!({"layout": {"type": "object"}})));
    for (key, kept) in [("name", json!(true)), ("title", Json::Null)] {
        let mut api = api(
            &document,
            &mapping("{attributes: {layout: {equal: subset}}}"),
            Store::respond,
        )
        .await;
        let config = |width| json!({"name": "a", "layout": json!({"rows": [{key: "a", "width": width}]}).to_string()});
        api.converges(&config(1)).await;
        api.set(
            "layout",
            json!({"rows": [{key: "a", "width": 1, "theirs": true}]}),
        );
        if kept.is_null() {
            let error = api.fails(&config(2)).await;
            assert!(error.contains("`layout.rows[0].theirs`"), "{error}");
        } else {
            api.converges(&config(2)).await;
        }
        assert_eq!(api.first()["layout"]["rows"][0]["theirs"], kept);
    }
}

#[tokio::test]
async fn a_former_variants_default_is_not_sent() {
    let variant = |tag, own: &str| json!({"type": "object", "required": ["type"], "properties": {"type": {"type": "string", "enum": [tag]}, own: {"type": "boolean", "default": true}}});
    let document = document(
        "put",
        json!({"auth": {"oneOf": [variant("oauth", "pkce"), variant("basic", "realm")]}}),
    );
    let mut api = api(
        &document,
        &mapping("{attributes: {auth: {variants: flat}}}"),
        Store::respond,
    )
    .await;
    let basic = json!({"name": "a", "auth": {"type": "basic", "realm": false}});
    api.converges(&json!({"name": "a", "auth": {"type": "oauth", "pkce": false}}))
        .await;
    api.converges(&basic).await;
    assert_eq!(written(&api)[1..], [basic]);
}
