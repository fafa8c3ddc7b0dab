//! An apply does what its plan showed, or says that it cannot. `sweep` combines the same keys at random.

use super::WIDGET;
use super::api::{Api, Response, Store, api, content, document, text_of};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn mapping(entry: &str) -> String {
    format!("resources: {{widget: {entry}}}")
}

/// Adds `method /widgets/{id}/part`, which takes `properties`.
fn with_part(mut document: Json, method: &str, properties: Json) -> Json {
    let body = content(&json!({"type": "object", "properties": properties}));
    document["paths"]["/widgets/{id}/part"] = json!({
        "parameters": document["paths"]["/widgets/{id}"]["parameters"],
        method: {"requestBody": body, "responses": {"204": {"description": ""}}},
    });
    document
}

/// A server whose responses lack `password`, and whose `PUT` replaces the widget.
fn hiding(store: &mut Store, line: &str, body: &Json) -> Response {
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

fn password() -> Json {
    json!({"type": "string", "writeOnly": true})
}

async fn plan_warning(api: &mut Api, config: &Json) -> String {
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
        assert!(api.apply(&config).await.contains("22"));
        assert_eq!(api.first()["rules"], added);
        assert_eq!(api.plan(&config).await.action, Action::Update);
        api.converges(&config).await;
        assert_eq!(api.first()["rules"], config["rules"]);
    }
}

#[tokio::test]
async fn a_versioned_value_that_no_update_takes_replaces_the_object_unless_it_was_imported() {
    let document = document("", json!({"password": password()}));
    let mapping = mapping("{attributes: {password: {write_only: true, version: round}}}");
    let mut api = api(&document, &mapping, hiding).await;
    let config = |password| json!({"name": "a", "password": password});
    api.converges(&config("first secret")).await;
    assert_eq!(
        api.plan(&config("next secret")).await.action,
        Action::Replace
    );
    api.import("w1").await;
    assert_ne!(
        api.plan(&config("next secret")).await.action,
        Action::Replace
    );
}

#[tokio::test]
async fn a_replaced_object_has_its_secret_only_if_that_is_proven_unchanged() {
    let login = json!({"type": "object", "properties": {"user": text(), "password": password()}});
    let document = document("patch", json!({"login": login}));
    let mapping = mapping("{attributes: {login.password: {write_only: true, version: round}}}");
    for (round, kept) in [(Json::Null, json!("open sesame")), (json!(1), Json::Null)] {
        let mut api = api(&document, &mapping, hiding).await;
        let config = |user| json!({"name": "a", "login": {"user": user, "password": "open sesame", "round": round}});
        api.converges(&config("ann")).await;
        let warning = plan_warning(&mut api, &config("bob")).await;
        assert_eq!(
            warning.contains("`login.round`"),
            kept.is_null(),
            "{warning}"
        );
        api.apply(&config("bob")).await;
        assert_eq!(api.first()["login"]["password"], kept);
    }
}

#[tokio::test]
async fn only_the_first_full_update_after_an_import_warns_of_an_unread_secret() {
    let mut api = api(
        &document("put", json!({"password": password()})),
        "",
        hiding,
    )
    .await;
    api.converges(&json!({"name": "a"})).await;
    assert_eq!(plan_warning(&mut api, &json!({"name": "b"})).await, "");
    api.import("w1").await;
    assert!(
        plan_warning(&mut api, &json!({"name": "b"}))
            .await
            .contains("`password`")
    );
    api.apply(&json!({"name": "b"})).await;
    assert_eq!(plan_warning(&mut api, &json!({"name": "c"})).await, "");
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
async fn a_secret_that_a_follow_up_renews_reaches_the_state() {
    // Only a plan that expects the new secret lets the apply succeed.
    for (method, is_expected) in [("post", true), ("put", false)] {
        let properties = json!({"scope": text(), "secret": {"type": "string", "readOnly": true}});
        let document = with_part(
            document("patch", properties),
            method,
            json!({"scope": text()}),
        );
        let call = format!("{} /widgets/{{id}}/part", method.to_uppercase());
        let entry = format!(
            "{{then: [{{when: update, call: '{call}'}}], attributes: {{secret: {{stable: {}}}}}}}",
            !is_expected
        );
        let mut api = api(&document, &mapping(&entry), |store, line, body| {
            let is_renewal = line.ends_with("/part");
            let (status, mut widget) = store.respond(
                if is_renewal {
                    "PATCH /widgets/w1"
                } else {
                    line
                },
                body,
            );
            if !body.is_null() {
                store.count += 1;
                widget["secret"] = json!(format!("secret-{}", store.count));
            }
            (status, widget)
        })
        .await;
        api.converges(&json!({"name": "a", "scope": "one"})).await;
        let config = json!({"name": "a", "scope": "two"});
        assert_eq!(
            api.try_apply(&config).await.is_ok(),
            is_expected,
            "{method}"
        );
        api.plan(&config).await.expect_empty();
        assert_eq!(api.core.state(WIDGET).unwrap().get("/secret"), "secret-2");
    }
}

#[tokio::test]
async fn a_create_warns_of_an_unreadable_value_that_only_an_update_sends() {
    let document = with_part(
        document("patch", json!({})),
        "put",
        json!({"password": text()}),
    );
    let entry = "{then: [{when: update, call: 'PUT /widgets/{id}/part'}]}";
    let mut api = api(&document, &mapping(entry), hiding).await;
    let warning = api
        .apply(&json!({"name": "a", "password": "open sesame"}))
        .await;
    assert!(
        warning.contains("`password` was not sent") && !warning.contains("sesame"),
        "{warning}"
    );
}
