//! Arguments that the test proves without a value from the user.

use super::updates::{sent, vans};
use serde_json::{Value as Json, json};

#[track_caller]
fn assert_passed(report: &Json) {
    assert_eq!(
        report["resources"]["shop_van"]["verdict"], "passed",
        "{report}"
    );
}

#[test]
fn a_member_is_sent_with_those_that_its_object_requires() {
    let object = "{type: object, nullable: true, required: [size], properties: {size: {type: integer, minimum: 1}, note: {type: string}}}";
    for required in [&[][..], &["cabin"]] {
        let shop = vans(&format!("cabin: {object}"), required, |call| {
            assert!(
                call.body["cabin"]["note"].is_null() || call.body["cabin"]["size"].is_number(),
                "{}",
                call.body
            );
            call.usual()
        });
        assert_passed(&shop.project.json("van --fix", 0));
        shop.assert_untouched();
    }
}

#[test]
fn an_object_that_requires_a_risky_member_is_not_sent() {
    let cabin = "cabin: {type: object, required: [locked], properties: {locked: {type: boolean}, note: {type: string}}}";
    let shop = vans(cabin, &[], |call| call.usual());
    assert_eq!(shop.project.json("van", 0)["incomplete"], 1);
    assert!(sent(&shop, "cabin").is_empty());
}

#[test]
fn a_rank_is_risky_only_as_a_flag_and_an_id_only_without_a_length() {
    let properties = "default_gear: {type: integer}, global_role: {type: string, enum: [cargo, taxi]}, \
    part_id: {type: string, maxLength: 50}, api_secret: {type: string}, \
    is_default: {type: boolean}, primary: {type: integer}, default_van: {type: string, enum: ['yes', 'no']}, maker_id: {type: string}";
    let shop = vans(properties, &[], |call| call.usual());
    let report = shop.project.json("van --fix", 0);
    let untried = report["resources"]["shop_van"]["unverified"]
        .as_object()
        .unwrap();
    assert_eq!(
        Vec::from_iter(untried.keys()),
        ["default_van", "is_default", "maker_id", "primary"],
        "{report}"
    );
}

#[test]
fn the_second_value_of_an_amount_or_a_colour_is_near_the_first() {
    let shop = vans(
        "paint: {type: string}, rest: {type: string}",
        &["rest"],
        |call| {
            if call.method == "POST" && call.body["paint"].is_null() {
                call.body["paint"] = "#ffffff".into();
            }
            call.usual()
        },
    );
    let report = shop.project.overridden(
        "van --fix",
        "resources: {shop_van: {create: {rest: 30d}}}",
        0,
    );
    assert_passed(&report);
    let requests = format!("{:?}", shop.api.take());
    assert!(requests.contains("31d") && requests.contains("#fffff1"));
}

#[test]
fn a_new_object_proves_the_update_of_a_given_reference() {
    let shop = vans("shelf_id: {type: integer}", &["shelf_id"], |call| {
        call.usual()
    });
    let given = "resources: {shop_van: {create: {shelf_id: 1}}}";
    assert_eq!(shop.project.overridden("van", given, 0)["incomplete"], 1);
    assert_eq!(sent(&shop, "shelf_id"), [1]);
    assert_passed(
        &shop
            .project
            .overridden("van", &format!("fixtures: [shelf]\n{given}"), 0),
    );
    shop.assert_untouched();
}

#[test]
fn a_flag_that_makes_the_server_disregard_a_value_is_no_companion() {
    let shop = vans(
        "repo: {type: string, nullable: true}, reset_repo: {type: boolean, writeOnly: true}",
        &[],
        |call| {
            let resets = call
                .body
                .as_object_mut()
                .and_then(|all| all.remove("reset_repo"))
                == Some(json!(true));
            if !resets
                && call.body["repo"]
                    .as_str()
                    .is_some_and(|one| !one.is_empty())
            {
                return (400, json!({"message": "cannot access the repo"}));
            }
            if call.body.is_object() {
                call.body["repo"] = Json::Null;
            }
            call.usual()
        },
    );
    assert_eq!(shop.project.json("van", 0)["incomplete"], 1);
}

#[test]
fn a_text_that_is_named_like_a_type_gets_that_text_of_its_object() {
    let shop = vans("shelf: {type: string}", &["shelf"], |call| call.usual());
    shop.project.edit_document(|document| {
        let shelf = &mut document["components"]["schemas"]["Shelf"];
        shelf["properties"]["shelf"] = json!({"type": "string"});
        shelf["required"] = json!(["name", "shelf"]);
    });
    shop.project.overridden(
        "van",
        "{fixtures: [shelf], rules: [{match: 'shelf:shelf', values: [plan]}]}",
        0,
    );
    assert_eq!(sent(&shop, "shelf"), ["plan"]);
}

#[test]
fn the_default_of_a_member_of_an_optional_object_is_found() {
    let cabin = "cabin: {type: object, nullable: true, required: [size], properties: {size: {type: integer, minimum: 1}, seats: {type: integer}}}";
    let shop = vans(cabin, &[], |call| {
        if call.body["cabin"].is_object() && call.body["cabin"]["seats"].is_null() {
            call.body["cabin"]["seats"] = 7.into();
        }
        call.usual()
    });
    assert_passed(&shop.project.json("van --fix", 0));
}

#[test]
fn a_pattern_or_format_beside_an_empty_variant_is_honoured() {
    let properties = "plate: {oneOf: [{type: string, pattern: '^K-[0-9]{6}$'}, {type: string, maxLength: 0}]}, \
        driver: {anyOf: [{type: string, enum: ['']}, {type: string, format: email}]}";
    let shop = vans(properties, &["plate", "driver"], |call| {
        assert!(
            call.body["plate"]
                .as_str()
                .is_none_or(|text| text.starts_with("K-"))
        );
        assert!(
            call.body["driver"]
                .as_str()
                .is_none_or(|text| text.contains('@'))
        );
        call.usual()
    });
    let report = shop.project.json("van", 0);
    assert_passed(&report);
    let notes = report["resources"]["shop_van"]["notes"].to_string();
    assert!(notes.contains("example has an invalid `driver`"), "{notes}");
}

#[test]
fn a_name_or_an_error_gives_the_format() {
    let properties = "mac_address: {type: string}, peer: {type: string}, time_zone: {type: string, nullable: true}";
    let shop = vans(properties, &["peer"], |call| {
        let lacks = |name: &str, part| {
            call.body[name]
                .as_str()
                .is_some_and(|text| !text.is_empty() && !text.contains(part))
        };
        assert!(!lacks("mac_address", "02:"), "{}", call.body);
        if lacks("peer", "198.") {
            return (
                400,
                json!({"peer": ["Enter a valid IPv4 or IPv6 address."]}),
            );
        }
        if lacks("time_zone", "/") {
            return (400, json!({"time_zone": ["Unknown."]}));
        }
        call.usual()
    });
    assert_passed(&shop.project.json("van", 0));
}

#[test]
fn a_flag_deep_in_an_object_is_tried() {
    let cabin = "cabin: {type: object, nullable: true, properties: {seat: {type: object, properties: {heated: {type: boolean}}}}}";
    let shop = vans(cabin, &[], |call| call.usual());
    assert_passed(&shop.project.json("van --fix", 0));
}
