//! A list of objects that Terraform sees as a map by its key. The sweeps run the provider's safeguards on such maps.

use super::api::{Api, api, document};
use super::{WIDGET, expect_no_drift, start};
use crate::language::{lowered_after, regenerated};
use generator::declared;
use generator::model::Provider;
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, unknown};

const SHELVES: &str = "shelves: {type: map, order: {key: label}}";
const SLOTS: &str = "shelves.slots: {type: map, order: {key: port}}";

/// Each shelf has slots, an id of the server's and a secret.
fn shelves(update: &str) -> Json {
    let list = |key: &str, properties: Json| json!({"type": "array", "items": {"type": "object", "required": [key], "properties": properties}});
    let (text, integer) = (json!({"type": "string"}), json!({"type": "integer"}));
    let slots = list(
        "port",
        json!({"port": {"type": "integer", "minimum": 1}, "width": integer}),
    );
    let shelf = json!({"label": text, "note": text, "depth": integer, "slots": slots,
        "id": {"type": "string", "readOnly": true},
        "password": {"type": "string", "writeOnly": true, "format": "password"}});
    document(update, json!({"shelves": list("label", shelf)}))
}

fn mapping(lines: &[&str]) -> String {
    let lines = lines.join(", ");
    format!("version: 7\nresources: {{widget: {{at: /widgets, attributes: {{{lines}}}}}}}\n")
}

/// The server gives each shelf an id by its label, and a depth if it has none.
async fn served(update: &str, lines: &[&str]) -> Api {
    api(&shelves(update), &mapping(lines), |store, line, body| {
        let (status, mut widget) = store.editing(line, body, |widget| {
            for shelf in widget["shelves"].as_array_mut().into_iter().flatten() {
                shelf["id"] = json!(format!("s-{}", shelf["label"].as_str().unwrap()));
                if shelf["depth"].is_null() {
                    shelf["depth"] = json!(7);
                }
            }
        });
        let returned = widget.get_mut("shelves").and_then(Json::as_array_mut);
        for shelf in returned.into_iter().flatten() {
            shelf.as_object_mut().unwrap().remove("password");
        }
        (status, widget)
    })
    .await
}

fn config(shelves: Json) -> Json {
    json!({"name": "a", "shelves": shelves})
}

fn stored(api: &Api, member: &str) -> Json {
    let shelves = api.first()["shelves"].take();
    shelves
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one[member].clone())
        .collect()
}

fn state(api: &Api, pointer: &str) -> Json {
    api.core.state(WIDGET).unwrap().get(pointer)
}

/// Replaces the provider by that of `model`, and keeps the state.
async fn upgrade(api: &mut Api, model: &Provider) {
    let declared = declared::provider(model);
    let mut core = start(&declared, &api.server.url).await;
    core.set_state(WIDGET, api.core.state(WIDGET).cloned());
    api.core = core;
}

#[tokio::test]
async fn a_new_element_leaves_the_others_and_their_secrets_alone() {
    for update in ["put", "patch"] {
        let mut api = served(update, &[SHELVES, SLOTS]).await;
        let slots = json!({"10": {"width": 1}, "9": {"width": 2}});
        let mut config = config(
            json!({"c": {"password": "hush-c"}, "b": {"slots": slots, "password": "hush-b"}}),
        );
        api.converges(&config).await;
        let sent = json!([{"port": 9, "width": 2}, {"port": 10, "width": 1}]);
        assert_eq!(stored(&api, "slots")[0], sent);

        let mut reversed = api.first()["shelves"].take();
        reversed.as_array_mut().unwrap().reverse();
        api.set("shelves", reversed);
        expect_no_drift(&mut api.core, WIDGET).await;

        config["shelves"]["a"] = json!({"password": "hush-a"});
        let plan = api.plan(&config).await;
        for label in ["b", "c"] {
            let [prior, planned] =
                [&plan.prior, &plan.planned].map(|one| one.member("shelves").member(label));
            assert_eq!(prior, planned, "{update}");
        }
        api.converges(&config).await;
        assert_eq!(
            stored(&api, "password"),
            json!(["hush-a", "hush-b", "hush-c"])
        );
        assert_eq!(state(&api, "/shelves/b/id"), "s-b");

        config["shelves"].as_object_mut().unwrap().remove("b");
        api.converges(&config).await;
        assert_eq!(stored(&api, "password"), json!(["hush-a", "hush-c"]));
    }
}

#[tokio::test]
async fn an_element_of_someone_else_is_drift_unless_the_list_is_shared() {
    let shared =
        "shelves: {type: map, order: {key: label}, own: listed}, shelves.password: {ignore: true}";
    for (line, action, labels) in [
        (SHELVES, Action::Update, json!(["b", "c"])),
        (shared, Action::NoOp, json!(["a", "b", "c"])),
    ] {
        let mut api = served("put", &[line]).await;
        api.converges(&config(json!({"b": {}}))).await;
        api.set(
            "shelves",
            json!([{"label": "a", "depth": 1}, api.first()["shelves"][0]]),
        );
        assert_eq!(api.plan(&config(json!({"b": {}}))).await.action, action);
        api.converges(&config(json!({"b": {}, "c": {}}))).await;
        assert_eq!(stored(&api, "label"), labels);
    }
}

#[tokio::test]
async fn an_imported_list_keeps_its_order() {
    let mut api = served("put", &[SHELVES, "shelves.password: {ignore: true}"]).await;
    api.converges(&config(json!({"b": {}, "c": {}}))).await;
    api.set(
        "shelves",
        json!([{"label": "c", "depth": 1, "id": "s-c"}, {"label": "b", "depth": 2, "id": "s-b"}]),
    );
    api.import("w1").await;
    let mut config = config(json!({"b": {"depth": 2}, "c": {"depth": 1}}));
    api.plan(&config).await.expect_empty();
    config["shelves"]["a"] = json!({});
    api.converges(&config).await;
    assert_eq!(stored(&api, "label"), json!(["c", "b", "a"]));
}

#[tokio::test]
async fn elements_without_a_key_of_their_own_are_an_error() {
    let sensitive = "shelves: {type: map, order: {key: label}, sensitive: true}";
    let twice = json!([{"label": "oak", "note": "hush"}, {"label": "oak"}]);
    for (line, found, expected) in [
        (
            SHELVES,
            &twice,
            "two elements with the `label` \"oak\" in `shelves`",
        ),
        (
            sensitive,
            &twice,
            "two elements with the same `label` in `shelves`",
        ),
        (
            SHELVES,
            &json!([{"label": "b"}, {"note": "hush"}]),
            "an element without a `label`",
        ),
    ] {
        let mut api = served("put", &[line]).await;
        let config = config(json!({"b": {}}));
        api.converges(&config).await;
        let before = state(&api, "");
        api.set("shelves", found.clone());
        let error = api.refused_plan(&config).await;
        assert!(
            error.contains(expected) && !error.contains("hush"),
            "{error}"
        );
        assert_eq!(state(&api, ""), before);
    }
}

#[tokio::test]
async fn a_server_that_doubles_an_element_fails_the_write() {
    let doubling = |store: &mut super::api::Store, line: &str, body: &Json| {
        store.editing(line, body, |widget| {
            let all = widget["shelves"].as_array_mut().unwrap();
            all.push(json!({"label": "b", "note": "other"}));
        })
    };
    let mut api = api(&shelves("put"), &mapping(&[SHELVES]), doubling).await;
    let error = api.fails(&config(json!({"b": {"note": "own"}}))).await;
    assert!(
        error.contains("two elements with the `label` \"b\""),
        "{error}"
    );
    assert_eq!(state(&api, "/id"), "w1");
}

#[tokio::test]
async fn keys_are_validated_as_their_member() {
    let any_case = "shelves.label: {equal: case_insensitive}";
    let mut api = served("put", &[SHELVES, SLOTS, any_case]).await;
    for (shelves, expected) in [
        (
            json!({"a": {"slots": {"080": {}}}}),
            "must be an integer without leading zeros",
        ),
        (json!({"a": {"slots": {"0": {}}}}), "must be at least 1"),
        (json!({"a": {}, "A": {}}), "have the same `label`"),
    ] {
        let error = api
            .core
            .validate(WIDGET, config(shelves))
            .await
            .unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
    }
}

#[tokio::test]
async fn unknown_values_are_planned_at_each_level() {
    let known = config(json!({"a": {"note": "x"}, "b": {"slots": {"1": {"width": 2}}}}));
    for pointer in ["/shelves", "/shelves/a/note", "/shelves/b/slots"] {
        let mut api = served("put", &[SHELVES, SLOTS]).await;
        api.converges(&config(json!({"b": {}}))).await;
        let mut open = known.clone();
        *open.pointer_mut(pointer).unwrap() = unknown();
        let plan = api.plan(&open).await;
        plan.expect(Action::Update);
        api.core.apply_plan(&plan, known.clone()).await.unwrap();
        api.plan(&known).await.expect_empty();
    }
}

#[tokio::test]
async fn a_member_replaces_the_object_only_if_it_changes() {
    let mut api = served("put", &[SHELVES, "shelves.note: {replace: true}"]).await;
    api.converges(&config(json!({"b": {"note": "x"}}))).await;
    let added = config(json!({"a": {}, "b": {"note": "x"}}));
    api.plan(&added).await.expect(Action::Update);
    let plan = api
        .plan(&config(json!({"a": {}, "b": {"note": "y"}})))
        .await;
    assert_eq!(
        plan.expect(Action::Replace).replace_paths,
        [r#"shelves["b"].note"#]
    );
}

#[tokio::test]
async fn data_sources_have_the_maps_too() {
    let mut api = served("put", &[SHELVES, SLOTS]).await;
    api.converges(&config(json!({"b": {"slots": {"1": {"width": 2}}}})))
        .await;
    let one = api
        .core
        .read_data_source("acme_widget", json!({"id": "w1"}))
        .await;
    let all = api.core.read_data_source("acme_widgets", json!({})).await;
    for widget in [&one.unwrap(), &all.unwrap()["widgets"][0]] {
        assert_eq!(widget["shelves"]["b"]["slots"], json!({"1": {"width": 2}}));
    }
}

#[tokio::test]
async fn a_state_is_upgraded_to_maps_through_a_rename_and_back() {
    let document = shelves("put");
    let mut model = regenerated(None, &document, &mapping(&[]));
    let mut api = served("put", &[]).await;
    let b =
        json!({"label": "b", "password": "hush", "depth": 1, "slots": [{"port": 1, "width": 2}]});
    let list = config(json!([{"label": "c"}, b]));
    api.converges(&list).await;

    let map = |secret: &str| {
        config(json!({"c": {}, "b": {secret: "hush", "depth": 1, "slots": {"1": {"width": 2}}}}))
    };
    let renamed = "shelves.password: {rename: pin}";
    for (lines, mut config) in [
        (&[SHELVES, SLOTS][..], map("password")),
        (&[SHELVES, SLOTS, renamed], map("pin")),
    ] {
        model = regenerated(Some(&model), &document, &mapping(lines));
        upgrade(&mut api, &model).await;
        api.plan(&config).await.expect_empty();
        config["name"] = json!("b");
        api.converges(&config).await;
        assert_eq!(stored(&api, "label"), json!(["c", "b"]));
        assert_eq!(stored(&api, "password"), json!([null, "hush"]));
        config["name"] = json!("a");
        api.converges(&config).await;
    }

    model = regenerated(Some(&model), &document, &mapping(&[]));
    assert_eq!(model.resources["acme_widget"].schema_version, 3);
    upgrade(&mut api, &model).await;
    api.core.refresh(WIDGET).await.unwrap();
    let shelf = state(&api, "/shelves/1");
    assert_eq!(shelf["label"], "b");
    assert_eq!(shelf["password"], "hush");
    assert_eq!(shelf["slots"], json!([{"port": 1, "width": 2}]));
}

#[tokio::test]
async fn an_upgrade_names_a_duplicate_key_and_keeps_the_state() {
    let document = shelves("put");
    let mut api = served("put", &[]).await;
    api.converges(&config(
        json!([{"label": "b", "note": "x"}, {"label": "b", "note": "y"}]),
    ))
    .await;
    let before = state(&api, "");
    let lists = regenerated(None, &document, &mapping(&[]));
    upgrade(
        &mut api,
        &regenerated(Some(&lists), &document, &mapping(&[SHELVES])),
    )
    .await;
    let error = api.refused_plan(&config(json!({"b": {}}))).await;
    assert!(
        error.contains("two of its elements have the key \"b\""),
        "{error}"
    );
    assert_eq!(state(&api, ""), before);
}

/// The state is of version 1, but has skipped the rename of that version.
#[tokio::test]
async fn a_list_from_another_history_becomes_a_whole_map_or_an_error() {
    let (document, renamed) = (shelves("put"), "shelves: {rename: racks}");
    let mut model = regenerated(None, &document, &mapping(&[]));
    for line in [
        renamed,
        "shelves: {rename: racks, type: map, order: {key: label}}",
    ] {
        model = regenerated(Some(&model), &document, &mapping(&[line]));
    }
    for second in ["c", "b"] {
        let mut api = served("put", &[]).await;
        let list =
            json!([{"label": "b", "password": "hush"}, {"label": second, "password": "quiet"}]);
        api.converges(&config(list)).await;
        let mut stored = api.core.state(WIDGET).unwrap().clone();
        stored.schema_version = 1;
        api.core.set_state(WIDGET, Some(stored));
        let before = state(&api, "");
        upgrade(&mut api, &model).await;
        let result = api.core.refresh(WIDGET).await;
        if second == "c" {
            result.unwrap();
            assert_eq!(state(&api, "/racks/b/password"), "hush");
            assert_eq!(state(&api, "/racks/c/password"), "quiet");
        } else {
            let error = result.map(drop).unwrap_err().to_string();
            assert!(
                error.contains("two of its elements have the key \"b\""),
                "{error}"
            );
            assert_eq!(state(&api, ""), before);
        }
    }
}

#[test]
fn a_key_that_cannot_be_one_is_refused() {
    for (line, expected) in [
        ("shelves: {type: map}", "order: {key: label}"),
        (
            "shelves: {type: map, order: {key: id}}",
            "the server sets the key",
        ),
        (
            "shelves: {type: map, order: {key: password}}",
            "responses lack the key",
        ),
        ("shelves: {type: map, order: {key: slots}}", "scalar"),
        ("shelves: {type: map, order: {key: lable}}", "no `lable`"),
        (
            "shelves: {type: map, order: {key: label}, block: list}",
            "it is a map",
        ),
    ] {
        let (model, messages) = lowered_after(None, &shelves("put"), &mapping(&[line]));
        let text = format!("{messages:?}");
        assert!(model.is_none() && text.contains(expected), "{line}: {text}");
    }
}

#[test]
fn a_rule_makes_maps_of_the_lists_that_have_its_key() {
    let rule = mapping(&[]) + "rules: [{match: '*:**', type: map, order: {key: port}}]";
    let model = regenerated(None, &shelves("put"), &rule);
    for attributes in [
        &model.resources["acme_widget"].attributes,
        &model.data_sources["acme_widget"].attributes,
    ] {
        let paths = Vec::from_iter(attributes.keyed_maps().into_iter().map(|map| map.path));
        assert_eq!(paths, ["shelves.slots"]);
    }
}

#[tokio::test]
async fn an_upgrade_keeps_the_order_inside_a_map_of_the_api() {
    let widget = &shelves("put")["paths"]["/widgets"]["post"]["requestBody"]["content"];
    let list = &widget["application/json"]["schema"]["properties"]["shelves"];
    let zone = json!({"type": "object", "properties": {"shelves": list}});
    let zones = json!({"type": "object", "additionalProperties": zone});
    let document = document("put", json!({"zones": zones}));
    let storing =
        |store: &mut super::api::Store, line: &str, body: &Json| store.respond(line, body);
    let mut api = api(&document, &mapping(&[]), storing).await;
    let listed = json!([{"label": "c"}, {"label": "b"}]);
    api.converges(&json!({"name": "a", "zones": {"eu": {"shelves": listed}}}))
        .await;

    let lists = regenerated(None, &document, &mapping(&[]));
    let line = format!("zones.{SHELVES}");
    upgrade(
        &mut api,
        &regenerated(Some(&lists), &document, &mapping(&[&line])),
    )
    .await;
    let mapped = json!({"b": {}, "c": {}});
    api.converges(&json!({"name": "b", "zones": {"eu": {"shelves": mapped}}}))
        .await;
    assert_eq!(api.first()["zones"]["eu"]["shelves"], listed);
}
