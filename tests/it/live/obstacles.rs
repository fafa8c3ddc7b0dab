//! Mistakes in the overrides end a run before its first request, and the report's advice can be pasted.

use super::printed;
use super::shop::Shop;
use super::updates::vans;
use serde_json::json;

#[test]
fn all_invalid_values_are_named_with_their_type_before_any_request() {
    let properties = "seats: {type: integer, maximum: 9}, serial: {type: string, format: uuid}, \
        password: {type: string, format: password, maxLength: 4}, shelf_id: {type: integer}";
    let shop = vans(properties, &[], |call| call.usual());
    let overrides = "
rules:
  - {match: 'van:seats', values: [2, 12]}
  - {match: 'van:serial', values: [[a]]}
  - {match: 'van:password', values: [open-sesame]}
  - {match: 'van:description', values: ['{shop_shelf.nme}']}
  - {match: 'van:shelf_id', lookup: shelf, values: [{title: a}]}
resources: {shop_shelf: {create: {admin: perhaps}}}";
    shop.project.write("values.yaml", overrides);
    let text = printed(&shop.project.output("van -y --overrides values.yaml", 1));
    for part in [
        "`seats` of `shop_van`",
        "`serial` of `shop_van`",
        "`password` of `shop_van`",
        "`admin` of `shop_shelf`",
        "has no attribute `nme`",
        "a lookup by `data.shop_shelf`",
    ] {
        assert!(text.contains(part), "{part} is not in {text}");
    }
    assert!(!text.contains("open-sesame"), "{text}");
    assert!(shop.api.take().is_empty());
}

/// Vans may refer to shelves, which need a `wood` that the server knows.
fn with_wooden_shelves() -> Shop {
    let shop = vans(
        "shelf_id: {type: integer, nullable: true}, owner: {type: string}",
        &[],
        |call| {
            if (call.method, call.path) == ("POST", "/shelves") && call.body["wood"] != "oak" {
                return (400, json!({"wood": ["Unknown."]}));
            }
            call.usual()
        },
    );
    shop.project.edit_document(|document| {
        let shelf = &mut document["components"]["schemas"]["Shelf"];
        shelf["properties"]["wood"] = json!({"type": "string"});
        shelf["required"] = json!(["name", "wood"]);
    });
    shop
}

#[test]
fn the_advice_is_for_the_type_at_fault_and_passes_when_it_is_filled_in() {
    let shop = with_wooden_shelves();
    shop.project.write("values.yaml", "fixtures: [shelf]");
    let text = printed(&shop.project.output("van -y --overrides values.yaml", 0));
    let writes = shop.writes();
    assert_eq!(
        writes
            .iter()
            .filter(|line| *line == "POST /shelves")
            .count(),
        1,
        "{writes:?}"
    );
    let rules = Vec::from_iter(text.lines().filter(|line| line.starts_with("  - {match")));
    assert_eq!(rules.len(), 2, "{text}");
    let rules = rules.join("\n").replace("FIRST, SECOND", "oak, ash");
    let overrides = format!("fixtures: [shelf]\nrules:\n{rules}");
    assert_eq!(shop.project.overridden("van", &overrides, 0)["passed"], 1);
}

#[test]
fn a_dry_run_shows_what_is_missing_and_what_is_guessed_also_for_fixtures() {
    let shop = with_wooden_shelves();
    let text = printed(&shop.project.output("van --dry-run", 0));
    for line in [
        "fixtures: [shelf]",
        r#"{match: "van:owner", values: [FIRST, SECOND]}"#,
        r#"{match: "van:shelf_id", reference: shelf}"#,
        r#"{match: "shelf:wood", values: [FIRST, SECOND]}"#,
    ] {
        assert!(text.contains(line), "{line} is not in {text}");
    }
    assert!(shop.api.take().is_empty());
}

#[test]
fn an_invalid_value_stops_only_a_run_that_it_is_sure_to_fail() {
    let invalid = "{match: 'van:seats', values: [12]}";
    let accepted = "{match: 'van:seats', values: [12], accept: {create: big, update: big}}";
    let of_target = "{match: 'shelf:admin', always: true, values: [perhaps]}";
    let needing_target = format!("{of_target}, {{match: 'van:shelf_id', always: true}}");
    for (flags, rules, code) in [
        ("", invalid, 1),
        ("--fix", invalid, 1),
        ("--record --dry-run", invalid, 1),
        ("", needing_target.as_str(), 1),
        ("--record", invalid, 0),
        ("--quick", invalid, 0),
        ("", accepted, 0),
        ("", of_target, 0),
        ("", "{match: 'van:seats', values: [2, 12]}", 0),
    ] {
        let properties =
            "seats: {type: integer, maximum: 9, nullable: true}, shelf_id: {type: integer}";
        let shop = vans(properties, &[], |call| call.usual());
        shop.project.write(
            "values.yaml",
            &format!("fixtures: [shelf]\nrules: [{rules}]"),
        );
        let text = printed(
            &shop
                .project
                .output(&format!("van -y --overrides values.yaml {flags}"), code),
        );
        assert!(
            text.contains("has invalid values"),
            "{flags} {rules}: {text}"
        );
        assert_eq!(shop.api.take().is_empty(), code == 1, "{flags} {rules}");
    }
}
