//! What the report asks the user to add, and what it does not.

use super::printed;
use super::shop::{Call, Shop};
use super::updates::entry;
use serde_json::{Value as Json, json};

fn shop_with(properties: &str) -> Shop {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        if body["id"].is_number() {
            body["host"] = "eu.shop.invalid".into();
            body["phase"] = "serving".into();
            body["updated_at"] = "2001-01-01T00:00:00Z".into();
            body["heading"] = format!("Shelf {}", body["name"]).into();
        }
        (status, body)
    });
    let document = include_str!("shop.yaml").replace("admin: {type: boolean}", properties);
    shop.project.write("openapi.yaml", &document);
    shop
}

#[test]
fn stable_is_suggested_for_the_outputs_that_no_update_changed() {
    let outputs = ["host", "phase", "updated_at", "heading"]
        .map(|name| format!("{name}: {{type: string, readOnly: true}}"));
    let shop = shop_with(&outputs.join("\n        "));
    let report = printed(&shop.project.output("shelf --explore --yes", 0));
    let line = report
        .lines()
        .find(|line| line.contains("stable: true"))
        .expect(&report);
    assert!(line.contains("\"shelf:host\""), "{report}");
    let mapping = shop.project.read("mapping.yaml").unwrap_or_default();
    assert!(!mapping.contains("stable"), "{mapping}");

    shop.project.write("mapping.yaml", line.trim());
    let report = printed(&shop.project.output("shelf --explore --yes", 0));
    assert!(!report.contains("stable"), "{report}");
}

#[test]
fn fix_writes_stable_for_those_outputs_and_names_the_argument_of_another() {
    let outputs = ["host", "phase", "updated_at", "heading"]
        .map(|name| format!("{name}: {{type: string, readOnly: true}}"));
    let shop = shop_with(&outputs.join("\n        "));
    // `stable` needs a read of a shelf that has a box.
    let report = shop.project.json("shelf box --fix", 0);
    assert_eq!(
        entry(&shop, "shelf")["attributes"],
        json!({"host": {"stable": true}, "heading": {"volatile": {"with": "name"}}}),
        "{report}"
    );
    let report = shop.project.json("shelf --fix", 0);
    assert_eq!(
        [&report["passed"], &report["fixes"]],
        [&json!(1), &json!([])]
    );
}

#[test]
fn fix_finds_the_one_argument_of_a_group_that_an_output_changes_with() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        if body["id"].is_number() {
            body["ticket"] = format!("{}-w{}", body["id"], body["width"]).into();
        }
        (status, body)
    });
    let numbers =
        ["width", "height", "depth", "weight"].map(|name| format!("{name}: {{type: integer}}"));
    let properties =
        numbers.join("\n        ") + "\n        ticket: {type: string, readOnly: true}";
    let document = include_str!("shop.yaml").replace("admin: {type: boolean}", &properties);
    shop.project.write("openapi.yaml", &document);
    let report = shop.project.json("shelf --fix", 0);
    assert_eq!(
        entry(&shop, "shelf")["attributes"]["ticket"],
        json!({"volatile": {"with": "width"}}),
        "{report}"
    );
}

#[test]
fn fix_marks_the_ids_that_the_server_gives_anew_to_elements() {
    type Renews = fn(&Call) -> bool;
    let cases: [(Renews, Json); 3] = [
        (
            |call: &Call| call.body["slots"].is_array(),
            json!({"volatile": {"with": "slots"}}),
        ),
        (
            |call: &Call| call.method != "GET",
            json!({"volatile": true}),
        ),
        (|_: &Call| false, Json::Null),
    ];
    for (renews, line) in cases {
        let mut round = 0;
        let shop = Shop::start(move |call| {
            let (status, mut shelf) = call.usual();
            if call.method == "GET" || !shelf["slots"].is_array() {
                return (status, shelf);
            }
            round += u32::from(renews(call));
            for slot in shelf["slots"].as_array_mut().into_iter().flatten() {
                let name = slot["name"].to_string();
                let sum: u32 = name.bytes().map(u32::from).sum();
                slot["id"] = json!(round * 100_000 + sum);
            }
            let path = format!("/shelves/{}", shelf["id"]);
            call.objects.insert(path, shelf.clone());
            (status, shelf)
        });
        let slots = "slots: {type: array, items: {type: object, required: [name], \
                     properties: {id: {type: integer, readOnly: true}, name: {type: string}}}}";
        let document = include_str!("shop.yaml").replace("admin: {type: boolean}", slots);
        shop.project.write("openapi.yaml", &document);
        let report = shop.project.json("shelf --fix", 0);
        let attributes = &entry(&shop, "shelf")["attributes"];
        assert_eq!(attributes["slots.id"], line, "{report}");
        let report = shop.project.json("shelf --fix", 0);
        assert_eq!(report["fixes"], json!([]), "{report}");
    }
}

#[test]
fn a_boolean_needs_no_values() {
    let shop = shop_with("show_status: {type: boolean}\n        is_default: {type: boolean}");
    let report = printed(&shop.project.output("shelf --yes", 0));
    assert!(
        !report.contains("FIRST") && !report.contains("show_status"),
        "{report}"
    );
    assert!(
        report.contains("is_default\", values: [true, false]"),
        "{report}"
    );

    let overrides = "rules: [{match: 'shelf:is_default', always: true}]";
    let report = shop.project.overridden("shelf", overrides, 0);
    let checks = &report["resources"]["shop_shelf"]["arguments"]["is_default"];
    assert_eq!(checks["update"], json!("proven"), "{report}");
}

#[test]
fn an_optional_key_with_values_needs_always() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        if call.method == "POST" {
            let key = body["id"].to_string();
            body["key"] = key.clone().into();
            call.objects.insert(format!("/shelves/{key}"), body.clone());
        }
        (status, body)
    });
    let document = include_str!("shop.yaml")
        .replace("/shelves/{id}:", "/shelves/{key}:")
        .replacen(
            "name: id, in: path, required: true, schema: {type: integer}",
            "name: key, in: path, required: true, schema: {type: string}",
            1,
        )
        .replace("admin: {type: boolean}", "key: {type: string}");
    shop.project.write("openapi.yaml", &document);
    let overrides = "rules: [{match: 'shelf:key', values: ['a{unique}', 'b{unique}']}]";
    shop.project.write("overrides.yaml", overrides);
    let output = shop
        .project
        .output("shelf --overrides overrides.yaml --yes", 0);
    let report = printed(&output);
    assert!(report.contains("shelf:key\", always: true}"), "{report}");
    assert!(
        !report.contains("--attributes") && !report.contains("values:"),
        "{report}"
    );
}
