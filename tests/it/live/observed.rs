//! `--fix` uses what raw requests have shown, and explains the lines that it leaves to the user.

use super::shop::Shop;
use super::updates::{entry, shop, vans};
use serde_json::{Value as Json, json};

fn fixed_attributes(shop: &Shop) -> (Json, String) {
    let report = shop.project.json("van --fix", 0);
    shop.assert_untouched();
    (entry(shop, "van")["attributes"].take(), report.to_string())
}

#[test]
fn a_counter_becomes_computed_and_a_limited_position_does_not() {
    let mut tick = 100;
    let shop = vans(
        "tick: {type: integer}, rank: {type: integer}",
        &[],
        move |call| {
            if ["POST", "PATCH"].contains(&call.method) {
                tick += 1;
                call.body["tick"] = tick.into();
                let siblings = call
                    .objects
                    .keys()
                    .filter(|path| path.starts_with("/vans") && *path != call.path)
                    .count() as u64;
                call.body["rank"] = call.body["rank"]
                    .as_u64()
                    .unwrap_or(siblings)
                    .min(siblings)
                    .into();
            }
            call.usual()
        },
    );
    let (attributes, report) = fixed_attributes(&shop);
    assert_eq!(
        attributes,
        json!({"tick": {"computed": true, "volatile": true}}),
        "{report}"
    );
    assert!(report.contains("position in a list"), "{report}");
}

#[test]
fn a_plain_word_becomes_the_default_and_a_region_does_not() {
    let shop = vans(
        "finish: {type: string}, region: {type: string}",
        &[],
        |call| {
            for (name, value) in [("finish", "semi-gloss"), ("region", "north")] {
                if call.method == "POST" && call.body[name].is_null() {
                    call.body[name] = value.into();
                }
            }
            call.usual()
        },
    );
    let (attributes, report) = fixed_attributes(&shop);
    assert_eq!(attributes["finish"]["default"], "semi-gloss", "{report}");
    assert_ne!(attributes["region"]["default"], "north", "{report}");
}

#[test]
fn only_what_a_create_and_an_update_can_do_without_becomes_optional() {
    let properties = "plate: {type: string}, motto: {type: string}, paint: {type: string}";
    let shop = vans(properties, &["plate", "motto", "paint"], |call| {
        let clears_paint = call
            .body
            .get("paint")
            .is_some_and(|paint| paint.is_null() || paint == "");
        if call.method == "POST" && call.body["plate"].is_null() || clears_paint {
            return (400, json!("No"));
        }
        call.usual()
    });
    let (attributes, report) = fixed_attributes(&shop);
    assert_eq!(attributes, json!({"motto": {"optional": true}}), "{report}");
    assert!(
        report.contains("a create without `paint`: with `optional`"),
        "{report}"
    );
}

#[test]
fn a_value_that_reads_omit_is_requested_without_losing_the_others() {
    for (parameter, expected) in [
        ("include", "notes"),
        ("fields", "admin,description,id,name,notes"),
    ] {
        let shop = vans("notes: {type: string}", &[], |call| {
            let (status, mut van) = call.usual();
            let (parameter, names) = call.query.split_once('=').unwrap_or_default();
            let names = names.replace("%2C", ",");
            if let (200 | 201, Some(properties)) = (status, van.as_object_mut()) {
                properties.retain(|key, _| {
                    names.split(',').any(|name| name == key)
                        || parameter != "fields" && key != "notes"
                });
            }
            (status, van)
        });
        shop.project.edit_document(|document| {
            document["paths"]["/vans/{id}"]["get"]["parameters"] =
                json!([{"name": parameter, "in": "query", "schema": {"type": "string"}}]);
        });
        let report = shop.project.json("van --fix", 0);
        assert_eq!(
            entry(&shop, "van"),
            json!({"read": {"query": {parameter: expected}}}),
            "{report}"
        );
        assert_eq!(report["passed"], 1, "{report}");
    }
}

#[test]
fn keys_that_no_request_removes_are_reported() {
    let shop = vans("metadata: {type: object}", &[], |call| {
        if call.method == "PATCH" && call.body.get("metadata").is_some() {
            let mut merged = call.objects[call.path]["metadata"]
                .as_object()
                .cloned()
                .unwrap_or_default();
            merged.extend(
                call.body["metadata"]
                    .as_object()
                    .cloned()
                    .unwrap_or_default(),
            );
            call.body["metadata"] = merged.into();
        }
        call.usual()
    });
    let (attributes, report) = fixed_attributes(&shop);
    assert_eq!(attributes, Json::Null, "{report}");
    assert!(report.contains("its keys stay on the server"), "{report}");
}

#[test]
fn a_find_compares_each_required_value_that_is_listed_as_sent() {
    let shop = shop(
        "floor: {type: integer}, wing: {type: string}",
        false,
        |call| {
            if let Some(wing) = call.body["wing"].as_str() {
                call.body["wing"] = wing.to_uppercase().into();
            }
            match call.usual() {
                (201, _) => (201, json!({"accepted": true})),
                other => other,
            }
        },
    );
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["required"] = json!(["name", "floor", "wing"])
    });
    let report = shop.project.json("shelf --fix", 0);
    assert_eq!(
        entry(&shop, "shelf")["find"]["where"],
        json!({"name": "name", "floor": "floor"}),
        "{report}"
    );
}

#[test]
fn an_update_that_erases_and_returns_nothing_gets_a_full_body() {
    let shop = vans("notes: {type: string}", &[], |call| {
        let ("PATCH", Some(van)) = (call.method, call.objects.get_mut(call.path)) else {
            return call.usual();
        };
        van["description"] = "".into();
        van["notes"] = "".into();
        call.usual();
        (204, Json::Null)
    });
    let report = shop.project.json("van --fix", 0);
    assert_eq!(entry(&shop, "van")["update"]["body"], "full", "{report}");
}

#[test]
fn a_find_requests_and_compares_a_value_that_the_list_omits() {
    let shop = shop(
        "street: {type: string}, city: {type: string}",
        false,
        |call| match (call.method, call.usual()) {
            ("GET", (_, Json::Array(mut all))) => {
                if !call.query.contains("fields=%2Bname") {
                    for shelf in &mut all {
                        shelf.as_object_mut().unwrap().remove("name");
                    }
                }
                (200, all.into())
            }
            ("POST", _) => (201, json!({"accepted": true})),
            (_, other) => other,
        },
    );
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["required"] = json!(["name", "street", "city"]);
        document["paths"]["/shelves/{id}"]
            .as_object_mut()
            .unwrap()
            .remove("get");
        document["paths"]["/shelves"]["get"]["parameters"] =
            json!([{"name": "fields", "in": "query", "schema": {"type": "string"}}]);
    });
    let report = shop.project.json("shelf --fix", 0).to_string();
    let find = &entry(&shop, "shelf")["find"];
    assert_eq!(
        find["where"],
        json!({"name": "name", "street": "street", "city": "city"}),
        "{report}"
    );
    assert_eq!(find["query"], json!({"fields": "+name"}), "{report}");
    assert!(
        report.contains("finds the object by its required values"),
        "{report}"
    );
}
