//! Arguments that need or exclude each other are changed together.

use super::shop::Shop;
use super::updates::vans;
use serde_json::{Value as Json, json};

/// Rejects a write after which the van would not be valid.
fn validating(properties: &str, error: &'static str, is_valid: fn(&Json) -> bool) -> Shop {
    vans(properties, &[], move |call| {
        let mut van = call.objects.get(call.path).cloned().unwrap_or_default();
        for (name, value) in call.body.as_object().into_iter().flatten() {
            van[name] = value.clone();
        }
        match call.method {
            "POST" | "PATCH" if !is_valid(&van) => (400, json!({"errors": [error]})),
            _ => call.with_list_of_vans(),
        }
    })
}

#[track_caller]
fn assert_proven(shop: &Shop, rules: &str, arguments: [&str; 2]) {
    let report = shop
        .project
        .overridden("van", &format!("rules: [{rules}]"), 0);
    for name in arguments {
        let checks = report["resources"]["shop_van"]["arguments"][name]
            .as_object()
            .unwrap();
        assert_eq!(Vec::from_iter(checks.values()), ["proven"; 5], "{report}");
    }
    shop.assert_untouched();
}

#[test]
fn the_error_or_a_rule_names_the_argument_that_another_needs() {
    let properties = "load: {type: integer, nullable: true}, load_unit: {type: string, enum: [kg, t], nullable: true}";
    for (error, rules) in [
        ("A load needs a unit", ""),
        ("No", "{match: 'van:load*', needs: [load, load_unit]}"),
    ] {
        let shop = validating(properties, error, |van| {
            van["load"].is_null() == van["load_unit"].is_null()
        });
        assert_proven(&shop, rules, ["load", "load_unit"]);
    }
}

#[test]
fn one_of_two_alternatives_takes_the_place_of_the_other() {
    let properties =
        "litres: {type: integer, nullable: true}, watts: {type: integer, nullable: true}";
    let stated = "{match: 'van:litres', always: true}, {match: 'van:watts', excludes: [litres]}";
    for (error, rules) in [("Set either litres or watts", ""), ("No", stated)] {
        let shop = validating(properties, error, |van| {
            van["litres"].is_null() != van["watts"].is_null()
        });
        assert_proven(&shop, rules, ["litres", "watts"]);
    }
}
