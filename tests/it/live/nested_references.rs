//! An id inside an argument, or beside a type, is that of an object of the run.

use super::shop::{Call, Response, Shop};
use super::updates::{sent, vans};
use serde_json::{Value as Json, json};

fn list_of(members: &str, required: &str) -> String {
    format!(
        "{{type: array, items: {{type: object, required: [{required}], properties: {{{members}}}}}}}"
    )
}

/// Fails the test unless the value at `pointer` is the `key` of a shelf of the run.
fn expecting_own(pointer: &'static str, key: &'static str) -> impl FnMut(&mut Call) -> Response {
    move |call| {
        if let Some(value) = call.body.pointer(pointer).filter(|value| !value.is_null()) {
            let mut shelves = call.objects.iter().filter(|(path, shelf)| {
                path.starts_with("/shelves/") && shelf["name"] != "example"
            });
            assert!(
                shelves.any(|(_, shelf)| shelf[key] == *value),
                "{}",
                call.body
            );
        }
        call.usual()
    }
}

#[track_caller]
fn assert_updated(shop: &Shop, overrides: &str, argument: &str) -> Json {
    let report = shop.project.overridden("van", overrides, 0);
    assert_eq!(
        report["resources"]["shop_van"]["arguments"][argument]["update"], "proven",
        "{report}"
    );
    shop.assert_untouched();
    report
}

#[test]
fn an_entry_of_a_list_gets_an_object_of_the_run() {
    let stops = list_of(
        "shelf: {type: integer}, position: {type: integer}",
        "shelf, position",
    );
    let shop = vans(
        &format!("stops: {stops}"),
        &[],
        expecting_own("/stops/0/shelf", "id"),
    );
    assert_updated(&shop, "fixtures: [shelf]", "stops");
}

#[test]
fn an_id_without_a_target_is_not_made_up_at_any_depth() {
    let bounded = list_of("next_task: {type: integer, maximum: 500}", "next_task");
    let pair = list_of(
        "load_type: {type: string}, load_id: {type: integer}",
        "load_type, load_id",
    );
    let deep = list_of(&format!("legs: {bounded}"), "legs");
    let plural = list_of("tasks: {type: array, items: {type: integer}}", "tasks");
    for stops in [bounded, pair, deep, plural] {
        let shop = vans(&format!("stops: {stops}"), &[], |call| call.usual());
        let report = shop.project.json("van", 0);
        let reason = report["resources"]["shop_van"]["unverified"]["stops"].to_string();
        assert!(reason.contains("`reference`"), "{stops}: {report}");
        assert!(sent(&shop, "stops").is_empty());
    }
}

#[test]
fn a_natural_key_is_that_of_an_object_of_the_run() {
    let list = list_of("name: {type: string}", "name");
    let shop = vans(
        &format!("shelves: {list}"),
        &[],
        expecting_own("/shelves/0/name", "name"),
    );
    assert_updated(&shop, "fixtures: [shelf]", "shelves");
    let shop = vans(
        &format!("homes: {list}"),
        &[],
        expecting_own("/homes/0/name", "name"),
    );
    assert_updated(
        &shop,
        "rules: [{match: 'van:homes', reference: shelf}]",
        "homes",
    );
}

#[test]
fn a_pair_gets_an_object_of_a_type_that_its_enumeration_names() {
    let pair = "load_type: {type: string, enum: [barrel, shelf]}, load_id: {type: integer}";
    let shop = vans(
        pair,
        &["load_type", "load_id"],
        expecting_own("/load_id", "id"),
    );
    let report = shop.project.json("van", 1).to_string();
    assert!(report.contains("`load_id` a `reference`"), "{report}");
    shop.api.take();
    assert_updated(&shop, "fixtures: [shelf]", "load_id");
    assert_eq!(sent(&shop, "load_type"), ["shelf"]);
}

#[test]
fn a_placeholder_gets_a_second_object() {
    for value in ["{shop_shelf.name}", "shelves/{shop_shelf.id}"] {
        let shop = vans("home: {type: string}", &["home"], |call| call.usual());
        let overrides = json!({"resources": {"shop_van": {"create": {"home": value}, "update": {"home": value}}}});
        assert_eq!(
            assert_updated(&shop, &overrides.to_string(), "home")["passed"],
            1
        );
    }
}
