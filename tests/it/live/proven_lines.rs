//! `--fix` writes no line that its observations do not prove, or that takes something from the provider's users.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{entry, vans};
use serde_json::{Value as Json, json};

/// Runs `--fix` on the vans, and returns its report and the lines of their attributes.
fn fix(shop: &Shop, words: &str) -> (String, Json) {
    let mut command = shop.project.command(&format!("van {words} --fix --yes"));
    let report = printed(&command.output().expect("gen runs"));
    shop.assert_untouched();
    (report, entry(shop, "van")["attributes"].clone())
}

/// Gives a new object this value, unless the request has the property.
fn fill_in(call: &mut Call, property: &str, value: Json) {
    if call.method == "POST" && call.body.get(property).is_none() {
        call.body[property] = value;
    }
}

fn with_output(call: &mut Call, property: &str, value: impl Fn(&Json) -> String) -> Response {
    let (status, mut body) = call.usual();
    if body["id"].is_number() {
        body[property] = value(&body).into();
    }
    (status, body)
}

#[test]
fn a_default_is_written_only_if_null_is_no_state_of_its_own() {
    for (schema, stores_null, expected) in [
        ("nullable: true", true, json!({"clear": "reset"})),
        ("nullable: true", false, json!({"default": "server"})),
        (
            "nullable: false",
            false,
            json!({"default": 4, "clear": "reset"}),
        ),
    ] {
        let property = format!("seats: {{type: integer, {schema}}}");
        let shop = vans(&property, &[], move |call| {
            if !stores_null && call.body.get("seats").is_some_and(Json::is_null) {
                call.body.as_object_mut().expect("a body").remove("seats");
            }
            fill_in(call, "seats", json!(4));
            call.usual()
        });
        let (report, lines) = fix(&shop, "");
        assert_eq!(lines["seats"], expected, "{report}");
        let (_, set_apart) = report.split_once("what a removal does:").expect(&report);
        assert!(set_apart.contains("seats"), "{report}");
    }
}

#[test]
fn a_value_that_comes_from_the_parent_is_no_default() {
    for (inherits, expected) in [(true, Json::Null), (false, json!(30))] {
        let shop = super::updates::shop("days: {type: integer}", false, move |call| {
            if call.body.get("days").is_some_and(Json::is_null) {
                call.body.as_object_mut().expect("a body").remove("days");
            }
            let shelf = call.objects.get(call.path.trim_end_matches("/boxes"));
            let days = match shelf {
                Some(shelf) if inherits => shelf["days"].clone(),
                _ => json!(30),
            };
            fill_in(call, "days", days);
            call.usual()
        });
        let output = shop.project.command("box --fix --yes").output();
        let report = printed(&output.expect("gen runs"));
        let days = &entry(&shop, "box")["attributes"]["days"];
        assert_eq!(days["default"], expected, "{report}");
        shop.assert_untouched();
    }
}

#[test]
fn a_flag_with_three_states_keeps_its_null() {
    let shop = vans("heated: {type: boolean, nullable: true}", &[], |call| {
        fill_in(call, "heated", json!(true));
        call.usual()
    });
    let (report, lines) = fix(&shop, "");
    assert_eq!(lines["heated"], Json::Null, "{report}");
    assert!(report.contains("no configuration could then"), "{report}");
}

#[test]
fn an_argument_that_no_read_shows_gets_no_default() {
    let shop = vans("remark: {type: string, writeOnly: true}", &[], |call| {
        let remark = call
            .body
            .as_object_mut()
            .and_then(|body| body.remove("remark"));
        if remark == Some(Json::Null) {
            return (400, json!({"remark": ["may not be null"]}));
        }
        call.usual()
    });
    let (report, lines) = fix(&shop, "");
    assert_eq!(lines["remark"], json!({"clear": "send_empty"}), "{report}");
}

#[test]
fn an_argument_that_forces_replacement_is_not_read_from_a_position_in_a_list() {
    let output = "plates: {type: array, readOnly: true, items: {type: string}}";
    let shop = vans(output, &[], |call| {
        if call.method == "POST" {
            let body = call.body.as_object_mut().expect("a body");
            let Some(plate) = body.remove("plate") else {
                return (400, json!({"plate": ["is required"]}));
            };
            call.body["plates"] = json!([plate]);
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let mut schema = document["components"]["schemas"]["Van"].clone();
        schema["properties"]["plate"] = json!({"type": "string"});
        schema["required"] = json!(["name", "plate"]);
        document["paths"]["/vans"]["post"]["requestBody"] =
            json!({"content": {"application/json": {"schema": schema}}});
    });
    let (report, lines) = fix(&shop, "");
    assert_eq!(lines["plate"], json!({"read": "never"}), "{report}");
    assert!(report.contains("`plates.0`; use `from` only"), "{report}");
    assert!(report.contains("1 passed"), "{report}");
}

#[test]
fn a_stop_after_the_import_of_one_argument_leaves_the_others_checked() {
    let sign = "sign: {type: object, writeOnly: true, \
                properties: {front: {type: string}, back: {type: string}}}";
    let shop = vans(sign, &[], |call| {
        let body = call.body.as_object_mut();
        let sign = body
            .and_then(|body| body.remove("sign"))
            .unwrap_or_default();
        if sign["back"].is_string() {
            return (400, json!({"message": "invalid"}));
        }
        if sign["front"].is_string() {
            call.body["facade"] = sign["front"].clone();
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let item = &mut document["paths"]["/vans/{id}"];
        let update = item.as_object_mut().and_then(|item| item.remove("patch"));
        item["put"] = update.expect("an update");
    });
    let report = shop.project.json("van --explore", 1);
    let van = &report["resources"]["shop_van"];
    let failure = &van["steps"]["import"]["failed"][0];
    assert_eq!(failure["cause"], "provider-error", "{report}");
    let description = &van["arguments"]["description"];
    assert_eq!(description["import"], "proven", "{report}");
}

#[test]
fn an_empty_object_proves_nothing_about_an_output_that_may_count_its_children() {
    let output = "seats: {type: integer}, load: {type: string, readOnly: true}";
    type Load = fn(&Json) -> String;
    let cases: [(Load, Json); 4] = [
        (|_| "0.0".to_owned(), Json::Null),
        (|_| "idle".to_owned(), Json::Null),
        (|van| format!("0 of {}", van["seats"]), Json::Null),
        (|van| format!("VAN-{}", van["id"]), json!({"stable": true})),
    ];
    for (load, expected) in cases {
        let shop = vans(output, &[], move |call| with_output(call, "load", load));
        let (report, lines) = fix(&shop, "");
        assert_eq!(lines["load"], expected, "{report}");
        assert!(report.contains("1 passed"), "{report}");
    }
}

#[test]
fn an_id_is_stable_only_if_it_has_stayed_when_the_object_got_a_child() {
    let head = "head: {type: string, readOnly: true}";
    for (words, follows_children, expected) in [
        ("shelf box", false, json!({"stable": true})),
        ("shelf box", true, Json::Null),
        ("shelf", false, Json::Null),
    ] {
        let shop = super::updates::shop(head, false, move |call| {
            let boxes = format!("{}/boxes/", call.path);
            let has_child = call.objects.keys().any(|path| path.starts_with(&boxes));
            let suffix = if follows_children && has_child {
                "Xm40"
            } else {
                "77aB"
            };
            with_output(call, "head", |_| format!("k3Zp81Qw{suffix}"))
        });
        let report = shop.project.json(&format!("{words} --fix"), 0);
        let lines = &entry(&shop, "shelf")["attributes"];
        assert_eq!(lines["head"], expected, "{words}: {report}");
    }
}

#[test]
fn an_optional_name_gets_a_line_only_if_the_server_clears_it() {
    let line = json!({"clear": "send_empty", "default": "server"});
    for (clears, expected) in [(true, line), (false, Json::Null)] {
        let shop = vans("plate: {type: string}", &[], move |call| {
            if call.method == "POST" && call.body["plate"].is_null() {
                return (400, json!({"plate": ["is required"]}));
            }
            let name = call.body.get("name");
            if name.is_some_and(|name| name.is_null() || (name == "" && !clears)) {
                return (400, json!({"name": ["is invalid"]}));
            }
            fill_in(call, "name", json!(""));
            call.usual()
        });
        shop.project.edit_document(|document| {
            let van = &mut document["components"]["schemas"]["Van"];
            van["required"] = json!(["plate"]);
            van["properties"]["name"]["default"] = json!("");
        });
        let (report, lines) = fix(&shop, "");
        assert_eq!(lines["name"], expected, "{report}");
        assert!(report.contains("1 passed"), "{report}");
    }
}

#[test]
fn a_name_that_the_server_generates_stays_computed() {
    let shop = vans("", &[], |call| {
        fill_in(call, "name", json!("Unnamed van"));
        call.usual()
    });
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Van"]["required"] = json!([]);
    });
    let (report, lines) = fix(&shop, "");
    assert_eq!(lines["name"], Json::Null, "{report}");
}

#[test]
fn a_secret_that_only_the_create_returns_becomes_sensitive() {
    let shop = vans("joining: {type: string, readOnly: true}", &[], |call| {
        let (status, mut body) = call.usual();
        if status == 201 {
            body["joining"] = json!("tskey-k3Zp81Qw77aBx9Lm2Vc4");
        }
        (status, body)
    });
    let (report, lines) = fix(&shop, "");
    assert_eq!(lines["joining"]["sensitive"], true, "{report}");
}

#[test]
fn a_string_that_takes_any_value_is_no_reference() {
    let shop = vans("shelf: {type: string}", &["shelf"], |call| call.usual());
    let (report, lines) = fix(&shop, "shelf");
    assert_eq!(lines["shelf"]["reference"], Json::Null, "{report}");
    assert!(report.contains("but may take any value"), "{report}");
}

#[test]
fn a_value_with_the_form_of_a_secret_becomes_sensitive() {
    for (value, expected) in [
        ("tskey-k3Zp81Qw77aBx9Lm2Vc4", json!(true)),
        ("postgres://app:hunter2@db.invalid/shop", json!(true)),
        ("https://shop.invalid/vans", Json::Null),
    ] {
        let output = "joining: {type: string, readOnly: true}";
        let shop = vans(output, &[], move |call| {
            with_output(call, "joining", |_| value.to_owned())
        });
        let (report, lines) = fix(&shop, "");
        assert_eq!(lines["joining"]["sensitive"], expected, "{report}");
        assert!(!report.contains(value), "{report}");
    }
}

#[test]
fn equal_lines_become_one_rule_although_the_resources_share_an_object() {
    let properties = "link: {type: string, readOnly: true}, \
                      owner: {type: object, readOnly: true, properties: {link: {type: string}}}";
    let shop = super::updates::shop(properties, false, |call| {
        with_output(call, "link", |object| format!("/ui/{}", object["id"]))
    });
    let report = shop.project.json("--fix", 0);
    let mapping = shop.project.read("mapping.yaml").expect("a mapping");
    assert!(mapping.contains("{box,shelf,van}:link"), "{report}");
    assert_eq!(mapping.matches("stable: true").count(), 1, "{mapping}");
}

#[test]
fn a_default_for_untested_resources_is_only_suggested() {
    let shop = Shop::start(|call| match call.usual() {
        (404, _) => (400, json!({"message": "invalid handle at"})),
        other => other,
    });
    shop.project.edit_document(|document| {
        for (old, new) in [("/vans", "/carts"), ("/vans/{id}", "/carts/{id}")] {
            document["paths"][new] = document["paths"][old].clone();
        }
    });
    let report = shop.project.json("box shelf van --fix", 0).to_string();
    let mapping = shop.project.read("mapping.yaml").expect("a mapping");
    assert!(!mapping.contains("defaults"), "{mapping}");
    assert!(report.contains("consider defaults: {gone:"), "{report}");
}

#[test]
fn a_harmful_candidate_is_tried_only_if_it_is_named() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        let paths = document["paths"].as_object_mut().expect("paths");
        let mut item = paths["/vans/{id}"].clone();
        item["put"] = item["patch"].clone();
        item["put"]["operationId"] = json!("tunings_update");
        paths.insert("/tunings/{id}".to_owned(), item);
    });
    let listing = |words: &str| printed(&shop.project.output(words, 0));
    let unnamed = listing("--fix --dry-run");
    assert!(!unnamed.contains("/tunings"), "{unnamed}");
    let named = listing("tuning --fix --dry-run");
    assert!(named.contains("PUT /tunings/{id}"), "{named}");
}

#[test]
fn a_bulk_update_is_no_missed_create() {
    let shop = Shop::start(|call| call.usual());
    shop.project.edit_document(|document| {
        let list = &mut document["paths"]["/shelves"];
        let content = list["get"]["responses"]["200"]["content"].clone();
        list["put"] = list["get"].clone();
        list["put"]["requestBody"] = json!({"content": content});
    });
    let report = shop.project.json("--fix", 0);
    assert_eq!(report["unresolved"], Json::Null, "{report}");
}
