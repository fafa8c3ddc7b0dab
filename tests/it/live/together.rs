//! A pass holds when types are used together, and the test believes what the mapping declares.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{sent, vans};
use crate::runtime::advice::live::follow;
use serde_json::{Value as Json, json};

/// A van has a `shelf_id`, and a shelf has `property`, which `effect` sets from the van's id, or from null.
fn linked(property: &'static str, kind: &str, effect: fn(Json) -> Json) -> Shop {
    let shop = vans(
        "shelf_id: {type: integer, nullable: true}",
        &[],
        move |call: &mut Call| -> Response {
            let before = call.objects.get(call.path).cloned().unwrap_or_default();
            let response = call.usual();
            if call.path.starts_with("/vans") && call.method != "GET" {
                for (van, id) in [
                    (&before, Json::Null),
                    (&response.1, response.1["id"].clone()),
                ] {
                    if let Some(shelf) = call
                        .objects
                        .get_mut(&format!("/shelves/{}", van["shelf_id"]))
                    {
                        shelf[property] = effect(id);
                    }
                }
            }
            response
        },
    );
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["properties"][property] =
            json!({"type": kind, "nullable": true});
    });
    shop.project.write("overrides.yaml", "fixtures: [shelf]");
    shop
}

#[test]
fn a_value_that_two_types_own_fails_until_it_is_left_to_one() {
    type Spelling = fn(Json) -> Json;
    let cases: [(_, _, Spelling, _); 2] = [
        ("van_id", "integer", |id| id, "{van_id: {computed: true}}"),
        (
            "load",
            "string",
            |id| json!(id.is_number().then_some("full")),
            "{load: {default: server}}",
        ),
    ];
    for (property, kind, effect, line) in cases {
        let shop = linked(property, kind, effect);
        let report = shop.project.json("van --fix --overrides overrides.yaml", 1);
        assert!(report.to_string().contains("shared-value"), "{report}");
        assert_eq!(report["fixes"], json!([]));
        assert_eq!(
            follow(&shop.project, &report),
            format!("resources: {{shelf: {{attributes: {line}}}}}")
        );
        assert_eq!(
            shop.project.json("van --overrides overrides.yaml", 0)["passed"],
            1
        );
        shop.assert_untouched();
    }
}

#[test]
fn an_update_waits_for_a_server_that_does_not_know_the_new_object_yet() {
    let misses = std::sync::atomic::AtomicUsize::new(0);
    let shop = vans("note: {type: string}", &[], move |call| {
        let is_early = matches!(call.method, "PUT" | "PATCH")
            && misses.fetch_add(1, std::sync::atomic::Ordering::Relaxed) < 3;
        match call.objects.get(call.path).filter(|_| is_early) {
            Some(van) => (
                404,
                json!({"message": format!("{} is not found", van["name"])}),
            ),
            None => call.usual(),
        }
    });
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
    shop.assert_untouched();
}

#[test]
fn a_fault_of_the_referenced_type_alone_does_not_count() {
    let shop = vans("shelf_id: {type: integer, nullable: true}", &[], |call| {
        if (call.method, call.path) == ("POST", "/shelves") {
            call.body["description"] = "filled in".into();
        }
        call.usual()
    });
    assert_eq!(
        shop.project.overridden("van", "fixtures: [shelf]", 0)["passed"],
        1
    );
}

#[test]
fn a_write_only_value_with_a_version_passes_and_is_sent_again() {
    let shop = vans("password: {type: string}", &[], |call| {
        call.body.as_object_mut().map(|all| all.remove("password"));
        call.usual()
    });
    shop.project.write("mapping.yaml", "version: 6\nrules: []\nresources: {van: {attributes: {password: {sensitive: true, write_only: true, version: password_version}}}}");
    let report = shop.project.overridden(
        "van",
        "rules: [{match: 'van:password', values: [first-long-word, second-long-word]}]",
        0,
    );
    assert_eq!([&report["passed"], &report["accepted"]], [1, 0], "{report}");
    assert!(
        sent(&shop, "password").contains(&json!("second-long-word")),
        "{report}"
    );
}

#[test]
fn a_value_that_is_left_to_the_server_needs_no_accept() {
    let shop = vans("motto: {type: string}", &[], |call| call.usual());
    shop.project.write(
        "mapping.yaml",
        "version: 6\nrules: [{match: 'van:motto', default: server}]",
    );
    let report = shop.project.json("van", 0);
    assert_eq!([&report["passed"], &report["accepted"]], [1, 0], "{report}");
}

#[test]
fn a_rule_states_a_reference_that_is_a_type_and_an_id() {
    let shop = vans(
        "kind: {type: string}, target: {type: integer}",
        &["kind", "target"],
        |call| {
            let mut van = call.objects.get(call.path).cloned().unwrap_or_default();
            for (name, value) in call.body.as_object().into_iter().flatten() {
                van[name] = value.clone();
            }
            let end = format!(
                "/{}/{}",
                van["kind"].as_str().unwrap_or_default(),
                van["target"]
            );
            let is_write =
                call.path.starts_with("/vans") && ["POST", "PATCH"].contains(&call.method);
            match is_write && !call.objects.keys().any(|path| path.ends_with(&end)) {
                true => (400, json!("no such object")),
                false => call.usual(),
            }
        },
    );
    let rule =
        "rules: [{match: 'van:target', typed_by: kind, targets: {boxes: box, shelves: shelf}}]";
    let report = shop.project.overridden("van", rule, 0);
    assert_eq!(report["passed"], 1, "{report}");
    assert_eq!(sent(&shop, "kind").len(), 2);
    shop.assert_untouched();
}

#[test]
fn a_fixture_type_has_two_forms() {
    let shop = vans(
        "shelf_id: {type: integer}, top: {type: integer, nullable: true}",
        &["shelf_id"],
        |call| {
            let has_admin = |name: &str| {
                call.objects
                    .get(&format!("/shelves/{}", call.body[name]))
                    .map(|shelf| shelf["admin"] == true)
            };
            match (has_admin("shelf_id"), has_admin("top")) {
                (Some(true), _) | (_, Some(false)) => (400, json!("wrong shelf")),
                _ => call.usual(),
            }
        },
    );
    let overrides = |of: &str| {
        format!(
            "fixtures: [{{name: top_shelf, of: {of}, create: {{admin: true}}}}]\nrules: [{{match: 'van:top', reference: top_shelf}}]"
        )
    };
    let report = shop.project.overridden("van", &overrides("shelf"), 0);
    assert_eq!(report["passed"], 1, "{report}");
    shop.assert_untouched();

    shop.project.write("overrides.yaml", &overrides("shelv"));
    let text = printed(
        &shop
            .project
            .output("van --overrides overrides.yaml --dry-run", 1),
    );
    assert!(
        text.contains("the form `top_shelf`") && text.contains("did you mean `shop_shelf`"),
        "{text}"
    );
}
