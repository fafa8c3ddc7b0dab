//! The types that a run with named resources creates.

use crate::live::shop::Shop;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// A shop whose vans have a further property, beside a collection whose objects are at `item`.
fn shop(property: &str, schema: &Json, is_required: bool, item: &str) -> Shop {
    let (collection, parameter) = item.rsplit_once('/').expect("a parameter");
    let mut document: Json = serde_yaml::from_str(include_str!("../shop.yaml")).expect("YAML");
    let paths = &mut document["paths"];
    (paths[collection], paths[item]) = (paths["/vans"].clone(), paths["/vans/{id}"].clone());
    paths[item]["parameters"][0]["name"] = parameter.trim_matches(['{', '}']).into();
    for path in ["/vans", "/vans/{id}"] {
        let own = paths[path].to_string().replace("Shelf", "Van");
        paths[path] = own.parse().expect("JSON");
    }
    let components = &mut document["components"];
    for kind in ["requestBodies", "responses", "schemas"] {
        let own = components[kind]["Shelf"]
            .to_string()
            .replace("Shelf", "Van");
        components[kind]["Van"] = own.parse().expect("JSON");
    }
    let van = &mut components["schemas"]["Van"];
    van["properties"][property] = schema.clone();
    if is_required {
        van["required"] = json!(["name", property]);
    }
    let shop = Shop::start(|call| call.usual());
    shop.project.write("openapi.yaml", &document.to_string());
    shop
}

/// The collections besides `/vans` in which the last run has created objects.
fn others(shop: &Shop) -> Vec<String> {
    let writes = shop.writes();
    let paths = writes.iter().filter_map(|line| line.strip_prefix("POST "));
    let paths = BTreeSet::from_iter(paths.filter(|path| *path != "/vans"));
    paths.into_iter().map(str::to_owned).collect()
}

#[test]
fn an_optional_reference_is_tried_only_if_its_type_is_named() {
    let shop = shop("hook_id", &json!({"type": "integer"}), false, "/hooks/{id}");
    let report = shop.project.json("van --fix", 0);
    let reason = report["resources"]["shop_van"]["unverified"]["hook_id"].to_string();
    assert!(
        reason.contains("not tried") && reason.contains("shop_hook"),
        "{report}"
    );
    assert_eq!(others(&shop), [""; 0]);
    let report = shop.project.json("van hook", 0);
    assert_eq!(
        report["resources"]["shop_van"]["steps"]["reference"],
        "passed"
    );
    shop.assert_untouched();
}

#[test]
fn a_required_argument_adds_a_type_only_if_it_spells_its_address() {
    let (number, text) = (json!({"type": "integer"}), json!({"type": "string"}));
    let choice = json!({"type": "string", "enum": ["a", "b"]});
    for (property, schema, item, is_added) in [
        ("hook_id", &number, "/hooks/{id}", true),
        ("hook", &number, "/v1/hooks/{id}", true),
        ("hook_id", &number, "/callbacks/{hook_id}", true),
        ("hook_id", &number, "/web-hooks/{id}", false),
        ("hook", &number, "/stages/hook/{id}", false),
        ("rate_limit", &number, "/rate-limits/{id}", false),
        ("hook", &text, "/hooks/{id}", false),
        ("hook_name", &text, "/hooks/{id}", false),
        ("hook_id", &choice, "/hooks/{id}", false),
        ("id", &text, "/sirens-by-id/{id}", false),
        ("key", &text, "/keys/{id}", false),
    ] {
        let shop = shop(property, schema, true, item);
        // The prompt lists all that the run may create.
        let prompt = crate::live::printed(&shop.project.output("van --fix", 1));
        assert!(prompt.contains("\n  shop_van"), "{prompt}");
        assert_eq!(
            prompt.contains("shop_van, with"),
            is_added,
            "{property}, {item}: {prompt}"
        );
    }
}
