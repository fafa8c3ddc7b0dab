//! What one configuration shows is not taken for true of all.

use super::shop::Shop;
use super::updates::{entry, shop};
use serde_json::{Value as Json, json};

const OVERRIDDEN: &str = "van --overrides overrides.yaml";

/// Vans are `round` or `square`, and the server rejects a round one without a `unit`.
fn shapes() -> Shop {
    let properties = "unit: {type: string}, round: {type: string}, square: {type: string}";
    let shop = shop(properties, false, |call| {
        if call.method == "POST" && call.body["square"].is_null() && call.body["unit"].is_null() {
            return (422, json!({"message": "unit is required"}));
        }
        call.usual()
    });
    let mut document: Json =
        serde_json::from_str(&shop.project.read("openapi.yaml").unwrap()).unwrap();
    document["components"]["schemas"]["Shelf"]["oneOf"] =
        json!([{"required": ["round"]}, {"required": ["square"]}]);
    shop.project.write("openapi.yaml", &document.to_string());
    shop.project.write("mapping.yaml", "version: 4\n");
    shop
}

#[test]
fn an_argument_that_one_variant_needs_is_not_made_required() {
    let shop = shapes();
    let report = shop.project.json("van --fix", 0);
    assert_eq!(
        report["resources"]["shop_van"]["verdict"], "incomplete",
        "{report}"
    );
    assert_eq!(
        entry(&shop, "van")["attributes"]["unit"],
        Json::Null,
        "{report}"
    );
}

#[test]
fn a_value_for_another_variant_is_no_failure_and_its_hint_works() {
    let shop = shapes();
    let checks = |step: &str| {
        let overrides = json!({"resources": {"shop_van": {step: {"square": "{unique}"}}}});
        shop.project.write("overrides.yaml", &overrides.to_string());
        shop.project.json(OVERRIDDEN, 0)["resources"]["shop_van"]["arguments"]["square"].take()
    };
    let reason = checks("update")["create"]["not_tried"].to_string();
    assert!(
        reason.contains("conflicts with `round`") && reason.contains("under `create`"),
        "{reason}"
    );
    assert_eq!(checks("create")["create"], "proven");
}

#[test]
fn an_argument_that_no_response_shows_is_open_unless_it_is_a_secret() {
    let shop = shop("motto: {type: string, writeOnly: true}", false, |call| {
        call.body.as_object_mut().map(|all| all.remove("motto"));
        call.usual()
    });
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_van: {update: {motto: '{unique}'}}}\n",
    );
    for (entry, verdict) in [("", "passed"), ("motto: {sensitive: false}", "incomplete")] {
        let mapping = format!("version: 4\nresources: {{van: {{attributes: {{{entry}}}}}}}\n");
        shop.project.write("mapping.yaml", &mapping);
        let van = shop.project.json(OVERRIDDEN, 0)["resources"]["shop_van"].take();
        assert_eq!(van["verdict"], verdict, "{van}");
    }
}

#[test]
fn a_sample_that_the_server_would_have_chosen_is_found_under_another_name() {
    let shop = shop("edition: {type: string, writeOnly: true}", false, |call| {
        let given = call
            .body
            .as_object_mut()
            .and_then(|all| all.remove("edition"));
        if call.method == "POST" {
            call.body["current_edition"] = given.unwrap_or("first".into());
        }
        call.usual()
    });
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {van: {attributes: {edition: {replace: true}}}}\n",
    );
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_van: {update: {edition: first}}}\n",
    );
    let van = shop.project.json(OVERRIDDEN, 1)["resources"]["shop_van"].take();
    assert!(
        van["steps"]["import"]
            .to_string()
            .contains("current_edition"),
        "{van}"
    );
}

#[test]
fn a_line_without_effect_is_reported() {
    let shop = Shop::start(|call| call.usual());
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {van: {attributes: {name: {order: keep}}}}\n",
    );
    let output = shop.project.command("van --yes").output().unwrap();
    assert!(
        super::printed(&output).contains("warning[G200]"),
        "{output:?}"
    );
}

#[test]
fn a_missing_delete_is_open_until_the_printed_line_confirms_it() {
    for (line, is_open) in [("", true), (", on_destroy: forget", false)] {
        let shop = shop("", false, |call| call.usual());
        let mut document: Json =
            serde_json::from_str(&shop.project.read("openapi.yaml").unwrap()).unwrap();
        document["paths"]["/vans/{id}"]
            .as_object_mut()
            .unwrap()
            .remove("delete");
        shop.project.write("openapi.yaml", &document.to_string());
        let mapping = format!(
            "version: 4\nresources: {{van: {{create: POST /vans, read: 'GET /vans/{{id}}'{line}}}}}\n"
        );
        shop.project.write("mapping.yaml", &mapping);
        let printed = super::printed(&shop.project.command("van --yes").output().unwrap());
        assert!(printed.contains("0 failed, 0 skipped"), "{printed}");
        assert_eq!(
            printed.contains("setting `on_destroy` to `forget`"),
            is_open,
            "{printed}"
        );
        assert!(is_open || !printed.contains("warning"), "{printed}");
    }
}

#[test]
fn an_argument_with_one_value_and_an_ignored_label_leave_nothing_open() {
    let properties = "labels: {type: object, additionalProperties: {type: string}}, \
        load: {type: object, required: [action, note], properties: {action: {type: string, enum: [discard]}, note: {type: string}}}";
    let shop = super::updates::vans(properties, &[], |call| {
        if call.method == "POST" {
            call.body["labels"]["scan/at"] = json!("noon");
        }
        call.usual()
    });
    shop.project
        .write("mapping.yaml", "provider: {default_values: [labels]}\n");
    shop.project.write(
        "overrides.yaml",
        "provider: {ignore_labels: {key_prefixes: [scan/]}}\n",
    );
    let report = shop.project.json(OVERRIDDEN, 0);
    assert_eq!(
        report["resources"]["shop_van"]["verdict"], "passed",
        "{report}"
    );
}
