//! Every kind of write fails for what it has cost beyond its plan, and does not report what an honest server changes.

use super::WIDGET;
use super::api::{Api, Response, Store, api, content, document, text_of};
use super::mismatches::text;
use super::unplanned::race;
use super::unplanned::yields;
use super::writes::{mapping, with_part};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const RULE: &str = "acme_rule.r";
const ELEMENTS: &str = "resources: {widget: {attributes: {rules: {ignore: true}}}, rule: {\
    element: {of: 'GET /widgets/{id}', write: 'PATCH /widgets/{id}', at: rules, key: name}}}";

fn integer() -> Json {
    json!({"type": "integer"})
}

fn rules() -> Json {
    let properties =
        json!({"id": {"type": "string", "readOnly": true}, "name": text(), "action": text()});
    json!({"type": "array", "items": {"type": "object", "required": ["name"], "properties": properties}})
}

/// A server whose `PATCH` gives the omitted properties their `defaults`.
fn resetting(defaults: Json) -> impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static {
    move |store: &mut Store, line: &str, body: &Json| {
        store.editing(line, body, |widget| {
            for (name, value) in defaults.as_object().unwrap() {
                if line.starts_with("PATCH") && body.get(name).is_none() {
                    widget[name] = value.clone();
                }
            }
        })
    }
}

/// A singleton at `/widgets/w1`, which has the values `stored`.
async fn settings(
    method: &str,
    stored: Json,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    let properties = json!({"name": text(), "slug": text(), "saved": text(), "days": integer(),
        "serial": integer(), "open": {"type": "boolean"}, "mail": {"type": "object", "properties": {"port": integer()}}});
    let body = content(&json!({"type": "object", "properties": properties}));
    let mut document = document("", json!({}));
    document["paths"] = json!({"/widgets/w1": {
        "get": {"responses": {"200": body}}, method: {"requestBody": body, "responses": {"200": body}},
    }});
    let mapping = mapping("{at: /widgets/w1, on_destroy: {reset: {name: plain}}}");
    let api = api(&document, &mapping, respond).await;
    api.store().respond("POST /widgets", &stored);
    api
}

/// The errors of a destroy, which must not warn.
async fn destroy(api: &mut Api, address: &str) -> String {
    if let Err(failure) = api.core.destroy(address).await {
        return failure.to_string();
    }
    assert_eq!(text_of(api.core.delete_warnings()), "");
    String::new()
}

#[tokio::test]
async fn the_first_write_and_the_reset_of_a_singleton_name_what_returns_to_a_default() {
    let stored = json!({"name": "a", "days": 365, "open": false, "mail": {"port": 2525}});
    let defaults = json!({"days": 30, "open": true, "mail": {"port": 2524}});
    let mut api = settings("patch", stored.clone(), resetting(defaults)).await;
    let created = api.fails(&json!({"name": "b"})).await;
    for name in ["days", "open", "mail"] {
        api.set(name, stored[name].clone());
    }
    for errors in [created, destroy(&mut api, WIDGET).await] {
        for address in ["days", "open", "mail.port"] {
            assert!(
                errors.contains(&format!("For `{address}`")),
                "{address}: {errors}"
            );
        }
    }
}

#[tokio::test]
async fn a_counter_a_time_and_a_slug_of_a_singleton_are_no_loss() {
    let stored = json!({"name": "Old Shop", "slug": "old-shop", "serial": 7, "saved": "2020-01-01T00:00:00Z", "state": "idle"});
    let derived = json!({"slug": "new-shop", "serial": 8, "saved": "2021-01-01T00:00:00Z", "days": 30, "state": "busy"});
    let mut api = settings("patch", stored, resetting(derived)).await;
    api.converges(&json!({"name": "New Shop"})).await;
}

#[tokio::test]
async fn a_singleton_that_was_not_read_gets_no_full_body() {
    let mut api = settings(
        "put",
        json!({"name": "a", "days": 365}),
        |store, line, body| {
            let response = store.respond(line, body);
            if response.1["name"] == "a" {
                return (403, json!({"message": "try later"}));
            }
            response
        },
    )
    .await;
    let error = api.try_apply(&json!({"name": "b"})).await.unwrap_err();
    assert!(error.contains("try later"), "{error}");
    assert_eq!(api.first()["name"], "a");
}

#[tokio::test]
async fn an_adoption_names_an_unconfigured_value_that_it_resets() {
    let mapping = mapping(
        "{on_conflict: adopt, find: {list: 'GET /widgets', where: {name: name}}, attributes: {days: {default: server}}}",
    );
    let document = document("patch", json!({"note": text(), "days": integer()}));
    let mut api = api(&document, &mapping, resetting(json!({"days": 30}))).await;
    api.store()
        .respond("POST /widgets", &json!({"name": "a", "days": 365}));
    let error = api.fails(&json!({"name": "a", "note": "ours"})).await;
    assert!(error.contains("For `days`"), "{error}");
}

#[tokio::test]
async fn a_failed_update_names_what_its_first_request_has_reset() {
    let document = with_part(
        document("patch", json!({"days": integer()})),
        "put",
        json!({"note": text()}),
    );
    let mapping = mapping(
        "{then: [{call: 'PUT /widgets/{id}/part'}], attributes: {days: {default: server}}}",
    );
    let server = resetting(json!({"days": 30}));
    let mut api = api(&document, &mapping, move |store, line, body| {
        if line.ends_with("/part") {
            return (422, json!({"message": "not now"}));
        }
        server(store, line, body)
    })
    .await;
    api.converges(&json!({"name": "a"})).await;
    api.set("days", json!(365));
    let config = json!({"name": "b", "note": "ours"});
    let plan = api.plan(&config).await;
    let failure = format!(
        "{:?}",
        api.core.apply_plan(&plan, config).await.unwrap_err()
    );
    assert!(failure.contains("For `days`"), "{failure}");
}

#[tokio::test]
async fn a_reset_on_destroy_repeats_the_values_that_the_server_is_known_to_reset() {
    let mut api = settings("patch", json!({"name": "a"}), resetting(json!({"days": 0}))).await;
    for name in ["b", "c"] {
        api.converges(&json!({"name": name, "days": 365})).await;
    }
    assert_eq!(destroy(&mut api, WIDGET).await, "");
    assert_eq!(
        api.first(),
        json!({"id": "w1", "name": "plain", "days": 365})
    );
}

#[tokio::test]
async fn a_repair_restores_what_someone_has_set_since_the_plan() {
    let properties = json!({"note": text(), "owner": text(), "locked": {"type": "boolean"}});
    let server = resetting(json!({"note": "", "owner": "", "locked": false}));
    let mut api = api(&document("patch", properties), "", server).await;
    let config = |name| json!({"name": name, "note": "ours"});
    api.converges(&config("a")).await;
    // The second update knows that the server resets values.
    for name in ["b", "c"] {
        race(&mut api, &config(name), |api| {
            api.set("locked", json!(true));
            api.set("owner", json!("ann"));
        })
        .await;
        let wanted =
            json!({"id": "w1", "name": name, "note": "ours", "owner": "ann", "locked": true});
        assert_eq!(api.first(), wanted);
        api.set("locked", json!(false));
        api.set("owner", json!(""));
    }
}

#[tokio::test]
async fn an_undocumented_property_is_named_if_it_is_emptied_or_reset_with_an_argument() {
    for (defaults, is_named) in [
        (json!({"theme": ""}), true),
        (json!({"theme": "light", "note": ""}), true),
        (json!({"theme": "light"}), false),
        (json!({"link": ""}), false),
    ] {
        let mut api = api(
            &document("patch", json!({"note": text()})),
            "",
            resetting(defaults),
        )
        .await;
        api.converges(&json!({"name": "first", "note": "ours"}))
            .await;
        api.set("theme", json!("dark"));
        api.set("link", json!("/view/first"));
        let config = json!({"name": "second", "note": "ours"});
        if is_named {
            let error = api.fails(&config).await;
            assert!(error.contains("For `theme`"), "{error}");
        }
        api.converges(&config).await;
    }
}

#[tokio::test]
async fn a_reset_of_the_elements_of_others_is_named() {
    let document = document("patch", json!({"tags": {"type": "array", "items": text()}}));
    let mapping = mapping("{attributes: {tags: {own: listed}}}");
    let mut api = api(&document, &mapping, resetting(json!({"tags": []}))).await;
    api.converges(&json!({"name": "a", "tags": ["ours"]})).await;
    api.set("tags", json!(["ours", "theirs"]));
    let error = api.fails(&json!({"name": "b", "tags": ["ours"]})).await;
    assert!(error.contains("For `tags`"), "{error}");
}

#[tokio::test]
async fn an_element_or_key_that_others_have_added_or_edited_too_stops_the_update() {
    let labels = json!({"type": "object", "additionalProperties": text()});
    let first = json!({"name": "first", "action": "log"});
    let both = |action| json!([first, {"name": "second", "action": action}]);
    for (schema, old, theirs, new) in [
        (rules(), json!([first]), both("deny"), both("allow")),
        (rules(), both("allow"), both("deny"), json!([first])),
        (
            labels,
            json!({"a": "x"}),
            json!({"a": "x", "b": "theirs"}),
            json!({"a": "x", "b": "ours"}),
        ),
    ] {
        let mut api = api(
            &document("patch", json!({"it": schema})),
            "",
            Store::respond,
        )
        .await;
        api.converges(&json!({"name": "a", "it": old})).await;
        yields(&mut api, &json!({"name": "a", "it": new}), "it", |api| {
            api.set("it", theirs)
        })
        .await;
    }
}

fn parent() -> Json {
    json!({"name": "a", "note": "keep", "count": 1, "rules": [{"name": "theirs", "action": "deny"}]})
}

async fn elements(respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static) -> Api {
    elements_under(7, respond).await
}

async fn elements_under(
    version: u8,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    let document = document("patch", json!({"note": text(), "rules": rules()}));
    let api = api(
        &document,
        &format!("version: {version}\n{ELEMENTS}"),
        respond,
    )
    .await;
    api.store().respond("POST /widgets", &parent());
    api
}

/// The errors of an apply, which must not warn.
async fn apply_rule(api: &mut Api, action: &str) -> String {
    let config = json!({"widget_id": "w1", "name": "ours", "action": action});
    let plan = api.core.plan(RULE, config.clone()).await.unwrap();
    match api.core.apply_plan(&plan, config).await {
        Ok(warnings) => {
            assert_eq!(text_of(&warnings), "");
            String::new()
        }
        Err(failure) => failure.to_string(),
    }
}

#[tokio::test]
async fn the_patch_of_a_parent_lacks_only_the_rejected_properties() {
    let server = resetting(json!({"note": "none"}));
    let mut api = elements(
        move |store, line, body| match (body.get("id"), body.get("count")) {
            (Some(_), _) => (400, json!({"message": "id is read-only"})),
            (_, Some(_)) => (400, json!({"message": "count is read-only"})),
            _ => server(store, line, body),
        },
    )
    .await;
    assert_eq!(apply_rule(&mut api, "allow").await, "");
    assert_eq!(api.first()["note"], "keep");
}

#[tokio::test]
async fn the_patch_of_a_parent_is_not_cut_down_without_evidence() {
    let server = resetting(json!({"note": "none"}));
    let mut api = elements(
        move |store, line, body| match (body.get("id"), body.get("count")) {
            (Some(_), _) => (400, json!({"message": "id is read-only"})),
            (_, Some(_)) => (400, json!({"message": "too many properties"})),
            _ => server(store, line, body),
        },
    )
    .await;
    let config = json!({"widget_id": "w1", "name": "ours", "action": "allow"});
    let plan = api.core.plan(RULE, config.clone()).await.unwrap();
    let error = api
        .core
        .apply_plan(&plan, config)
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("too many properties"), "{error}");
    assert_eq!(api.first()["note"], "keep");
}

#[tokio::test]
async fn each_write_of_an_element_names_what_its_parent_and_siblings_have_lost() {
    for (place, value, path) in [
        ("/note", json!(""), Some("note")),
        ("/rules/0/action", json!("allow"), Some("rules[*].action")),
        ("/rules/0/name", json!("another"), Some("rules[*]")),
        ("/count", json!(0), None),
    ] {
        let mut api = elements(move |store, line, body| {
            let response = store.editing(line, body, |widget| {
                *widget.pointer_mut(place).unwrap() = value.clone()
            });
            if body.is_null() {
                response
            } else {
                (204, Json::Null)
            }
        })
        .await;
        for action in [Some("allow"), Some("log"), None] {
            let mut widget = api.first();
            *widget.pointer_mut(place).unwrap() = parent().pointer(place).unwrap().clone();
            api.store().widgets.insert("w1".to_owned(), widget);
            let error = match action {
                Some(action) => apply_rule(&mut api, action).await,
                None => destroy(&mut api, RULE).await,
            };
            let named = error
                .split("For `")
                .nth(1)
                .and_then(|rest| rest.split('`').next());
            assert_eq!(named, path, "{action:?}: {error}");
            // As `terraform untaint` does, so that the next write is an update.
            let mut instance = api.core.state(RULE).cloned();
            instance.iter_mut().for_each(|rule| rule.tainted = false);
            api.core.set_state(RULE, instance);
        }
    }
}

#[tokio::test]
async fn a_destroy_spares_another_element_with_the_same_key() {
    let mut api = elements(Store::respond).await;
    apply_rule(&mut api, "allow").await;
    api.set(
        "rules",
        json!([{"id": "r1", "name": "ours", "action": "allow"}]),
    );
    api.core.refresh(RULE).await.unwrap();
    let config = json!({"widget_id": "w1", "name": "ours", "action": "allow"});
    let mut plan = api.core.plan(RULE, config.clone()).await.unwrap();
    plan.action = Action::Delete;
    api.set(
        "rules",
        json!([{"id": "r2", "name": "ours", "action": "deny"}]),
    );
    let error = api
        .core
        .apply_plan(&plan, config)
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("has replaced the element"), "{error}");
    assert_eq!(api.first()["rules"][0]["id"], "r2");
}

#[tokio::test]
async fn a_setting_of_the_parent_that_is_switched_off_is_named_but_not_a_status() {
    for (flag, is_named) in [
        ("is_private", true),
        ("mfaEnabled", true),
        ("is_empty", false),
    ] {
        let mut api = elements(move |store, line, body| {
            store.editing(line, body, |widget| widget[flag] = json!(false))
        })
        .await;
        api.set(flag, json!(true));
        let error = apply_rule(&mut api, "allow").await;
        assert_eq!(error.contains(flag), is_named, "{error}");
    }
}

#[tokio::test]
async fn an_element_that_outlasts_its_destroy_is_reported() {
    for returns_parent in [true, false] {
        let mut api = elements(move |store, line, body| match body["rules"] == json!([]) {
            true if returns_parent => (200, store.widgets["w1"].clone()),
            true => (204, Json::Null),
            false => store.respond(line, body),
        })
        .await;
        api.set("rules", json!([]));
        apply_rule(&mut api, "allow").await;
        let error = api.core.destroy(RULE).await.unwrap_err().to_string();
        assert!(error.contains("still returns the object"), "{error}");
    }
}

#[tokio::test]
async fn the_blank_secret_of_a_sibling_is_not_sent_back() {
    let mut rules = rules();
    rules["items"]["properties"]["password"] = json!({"type": "string", "format": "password"});
    let mut api = api(
        &document("patch", json!({"rules": rules})),
        ELEMENTS,
        Store::respond,
    )
    .await;
    let widget = json!({"name": "a", "rules": [{"name": "theirs", "action": "", "password": ""}]});
    api.store().respond("POST /widgets", &widget);
    apply_rule(&mut api, "allow").await;
    assert_eq!(
        api.first()["rules"][0],
        json!({"name": "theirs", "action": ""})
    );
}
