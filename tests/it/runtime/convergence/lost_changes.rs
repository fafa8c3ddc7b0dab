//! No change is lost behind a successful response, and no secret of others behind a plan without a warning.

use super::WIDGET;
use super::api::{Response, Store, api, document};
use super::mismatches::text;
use super::writes::{as_merge_patch, hiding, mapping, password, plan_warning, with_part};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

#[tokio::test]
async fn a_refusal_in_a_200_fails_the_update_and_keeps_the_diff() {
    let properties = json!({"password": password(), "error": {"type": "string", "readOnly": true}});
    let main = document("patch", properties);
    let part = with_part(main.clone(), "put", json!({"password": password()}));
    let then = mapping("{then: [{when: update, call: 'PUT /widgets/{id}/part'}]}");
    for refusal in [
        json!({"success": false, "error": "too short"}),
        json!({"ok": false, "id": "w1", "message": "too short"}),
        json!({"error": "too short"}),
        json!({"errors": [{"message": "too short"}], "data": null}),
        json!({"status": "error", "message": "too short"}),
    ] {
        for (document, mapping, refused) in [(&main, "", "PATCH"), (&part, &then, "PUT")] {
            let response = refusal.clone();
            let mut api = api(document, mapping, move |store, line, body| {
                match line.starts_with(refused) {
                    true => (200, response.clone()),
                    false => hiding(store, line, body),
                }
            })
            .await;
            api.converges(&json!({"name": "a"})).await;
            let config = json!({"name": "a", "password": "brief"});
            let error = api.try_apply(&config).await.unwrap_err();
            assert!(error.contains("too short"), "{refusal}: {error}");
            assert_eq!(api.plan(&config).await.action, Action::Update, "{refusal}");
        }
    }
}

#[tokio::test]
async fn an_error_that_belongs_to_the_object_or_to_an_applied_update_is_no_refusal() {
    let error = json!({"type": "string", "readOnly": true});
    let (secret, note) = (
        json!({"name": "a", "password": "next"}),
        json!({"name": "b"}),
    );
    for (properties, shown_by, config) in [
        (
            json!({"password": password(), "error": error}),
            "PATCH",
            &secret,
        ),
        (json!({"password": password()}), "", &secret),
        (json!({}), "PATCH", &note),
    ] {
        let mut api = api(
            &document("patch", properties),
            "",
            move |store, line, body| {
                let (status, mut widget) = hiding(store, line, body);
                if line.starts_with(shown_by) && widget["id"].is_string() {
                    widget["error"] = json!("the last check has failed");
                }
                (status, widget)
            },
        )
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.try_apply(config).await.unwrap();
    }
}

/// Merges `passes`, and shows no `code`. Null removes a key only while `count` is 0.
fn merging(store: &mut Store, line: &str, body: &Json) -> Response {
    let mut body = body.clone();
    if line.starts_with("PATCH") {
        let mut all = store.widgets["w1"]["passes"].as_object().unwrap().clone();
        for (key, entry) in body["passes"].as_object().into_iter().flatten() {
            match entry {
                Json::Null if store.count > 0 => None,
                Json::Null => all.remove(key),
                entry => all.insert(key.clone(), entry.clone()),
            };
        }
        body["passes"] = Json::Object(all);
    }
    let (status, mut widget) = store.respond(line, &body);
    let passes = widget.get_mut("passes").and_then(Json::as_object_mut);
    for entry in passes.into_iter().flat_map(|all| all.values_mut()) {
        entry.as_object_mut().map(|members| members.remove("code"));
    }
    (status, widget)
}

#[tokio::test]
async fn a_removed_map_key_is_removed_or_stays_a_diff_however_empty_its_value() {
    let flag = json!({"type": "boolean"});
    let pass = json!({"type": "object", "properties": {"code": password(), "at_night": flag}});
    for (element, entry) in [
        (&pass, json!({"code": "4711", "at_night": false})),
        (&pass, json!({"code": "4711"})),
        (&flag, json!(false)),
        (&json!({"type": "integer"}), json!(0)),
        (&text(), json!("")),
    ] {
        let passes = json!({"type": "object", "additionalProperties": element});
        let document = document("patch", json!({"passes": passes}));
        for rest in [json!({"ann": entry}), json!({}), Json::Null] {
            for ignores_null in [false, true] {
                let mut api = api(&document, "", merging).await;
                let config = |passes: &Json| json!({"name": "a", "passes": passes});
                api.converges(&config(&json!({"ann": entry, "bob": entry})))
                    .await;
                api.store().count = usize::from(ignores_null);
                let result = api.try_apply(&config(&rest)).await;
                assert_eq!(result.is_err(), ignores_null, "{result:?}");
                let case = format!("{entry} {rest} {ignores_null}");
                assert_eq!(
                    api.first()["passes"]["bob"].is_null(),
                    !ignores_null,
                    "{case}"
                );
                let has_diff = api.plan(&config(&rest)).await.action == Action::Update;
                assert_eq!(has_diff, ignores_null, "{case}");
            }
        }
    }
}

#[tokio::test]
async fn a_removed_false_member_of_a_document_is_removed() {
    let document = document("patch", json!({"passes": {"type": "object"}}));
    let mut api = api(&document, "", merging).await;
    for passes in [r#"{"ann":true,"bob":false}"#, r#"{"ann":true}"#] {
        api.converges(&json!({"name": "a", "passes": passes})).await;
    }
    assert_eq!(api.first()["passes"], json!({"ann": true}));
}

#[tokio::test]
async fn a_plan_fails_before_elements_of_others_are_sent_without_their_secrets() {
    let login = json!({"type": "object", "properties": {"user": text(), "token": password()}});
    let members = json!({"role": text(), "password": text(), "login": login});
    let entry = json!({"type": "object", "properties": members});
    let entries = json!({"type": "object", "additionalProperties": entry});
    let plain = document("patch", json!({"entries": entries}));
    let merged = as_merge_patch(plain.clone());
    let mapping = mapping("{attributes: {entries: {own: listed}}}");
    let config = |role| json!({"name": "a", "entries": {"mine": {"role": role}}});
    for (document, theirs, named) in [
        // The document says that reads return the password, so this element has none.
        (&plain, json!({"role": "x"}), ""),
        (
            &plain,
            json!({"password": "********"}),
            "`entries.password`",
        ),
        (
            &plain,
            json!({"password": "shown", "login": {"user": "bob"}}),
            "`entries.login.token`",
        ),
        (&plain, json!({"password": "shown"}), ""),
        (&plain, Json::Null, ""),
        (&merged, json!({"role": "x"}), ""),
    ] {
        let mut api = api(document, &mapping, Store::respond).await;
        api.converges(&config("guest")).await;
        if !theirs.is_null() {
            api.set(
                "entries",
                json!({"mine": {"role": "guest"}, "theirs": theirs}),
            );
        }
        assert_eq!(plan_warning(&mut api, &config("guest")).await, "");
        if named.is_empty() {
            assert_eq!(plan_warning(&mut api, &config("admin")).await, "");
        } else {
            let error = api.refused_plan(&config("admin")).await;
            assert!(error.contains(named), "{theirs}: {error}");
        }
    }
}

#[tokio::test]
async fn a_reset_stops_for_the_secrets_of_others() {
    let entry = json!({"type": "object", "properties": {"role": text(), "password": password()}});
    let entries = json!({"type": "object", "additionalProperties": entry});
    let document = document("patch", json!({"entries": entries}));
    let mapping =
        mapping("{on_destroy: {reset: {entries: {}}}, attributes: {entries: {own: listed}}}");
    let mut api = api(&document, &mapping, Store::respond).await;
    api.converges(&json!({"name": "a", "entries": {"mine": {"role": "x"}}}))
        .await;
    api.set(
        "entries",
        json!({"mine": {"role": "x"}, "theirs": {"role": "y"}}),
    );
    let before = api.first();
    let error = api.core.destroy(WIDGET).await.unwrap_err().to_string();
    assert!(error.contains("secret: `entries.password`"), "{error}");
    assert_eq!(api.first(), before);
}

mod exhaustive {
    use super::*;

    #[tokio::test]
    #[ignore = "slow"]
    async fn a_removed_key_with_a_masked_value_never_becomes_the_servers_own() {
        let passes = json!({"type": "object", "additionalProperties": text()});
        let document = document("patch", json!({"passes": passes}));
        let mapping = mapping("{attributes: {passes: {sensitive: true}}}");
        let mut api = api(&document, &mapping, |store, line, body| {
            let (status, mut widget) = store.respond(line, body);
            if widget.is_object() {
                widget["passes"] = json!({"ann": "********", "bob": "********"});
            }
            (status, widget)
        })
        .await;
        api.converges(&json!({"name": "a", "passes": {"ann": "one", "bob": "two"}}))
            .await;
        let config = json!({"name": "a", "passes": {"ann": "one"}});
        for _ in 0..2 {
            assert!(api.fails(&config).await.contains("still returns a value"));
            assert_eq!(api.plan(&config).await.action, Action::Update);
        }
    }
}
