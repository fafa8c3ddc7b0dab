//! A line is written or printed only when a lifecycle has shown that it helps.

use super::shop::{Call, Response, Shop};
use super::updates::{entry, shop};
use serde_json::{Value as Json, json};

/// Responses have the description in the second element of a list.
fn in_steps(call: &mut Call) -> Response {
    let (status, mut body) = call.usual();
    if let Some(text) = body
        .as_object_mut()
        .and_then(|all| all.remove("description"))
    {
        body["steps"] = json!([{"op": "take"}, {"op": "say", "text": text}]);
    }
    (status, body)
}

#[test]
fn the_comment_is_only_the_evidence() {
    let shop = Shop::start(in_steps);
    shop.project.write("mapping.yaml", "version: 4\n");
    shop.project.json("van --fix", 0);
    let mapping = shop.project.read("mapping.yaml").unwrap();
    assert!(
        mapping
            .contains("from: steps.1.text  # live: responses have the value in `steps.1.text`\n"),
        "{mapping}"
    );
    assert!(!mapping.contains("never"), "{mapping}");
}

#[test]
fn a_working_line_of_the_user_gets_no_other_beside_it() {
    let shop = Shop::start(in_steps);
    let mapping =
        "version: 4\nresources: {van: {attributes: {description: {from: steps.1.text}}}}\n";
    shop.project.write("mapping.yaml", mapping);
    assert_eq!(shop.project.json("van --fix", 0)["passed"], 1);
    assert_eq!(shop.project.read("mapping.yaml").unwrap(), mapping);
}

#[test]
fn a_failing_line_of_the_user_stays_and_its_remedy_is_printed() {
    let shop = Shop::start(in_steps);
    let mapping =
        "version: 4\nresources: {van: {attributes: {description: {from: steps.0.text}}}}\n";
    shop.project.write("mapping.yaml", mapping);
    let report = shop.project.json("van --fix", 1);
    assert_eq!(shop.project.read("mapping.yaml").unwrap(), mapping);
    let lines = crate::runtime::advice::live::follow(&shop.project, &report);
    assert!(lines.contains("from: steps.1.text"), "{lines}");
    shop.project.json("van", 0);
}

#[test]
fn a_line_that_breaks_a_proven_check_is_not_written() {
    // Only null removes the description, and it takes the flag along.
    let shop = Shop::start(|call| {
        match call.body.get("description") {
            Some(Json::Null) => call.body["admin"] = false.into(),
            Some(text) if text == "" => {
                drop(call.body.as_object_mut().unwrap().remove("description"))
            }
            _ => {}
        }
        call.usual()
    });
    let report = shop.project.json("van --fix", 1);
    assert!(
        report["resources"]["shop_van"]["steps"]
            .to_string()
            .contains("failed"),
        "{report}"
    );
    assert_eq!(
        entry(&shop, "van")["attributes"]["description"]["clear"],
        Json::Null,
        "{report}"
    );
}

#[test]
fn an_update_that_works_gets_no_echo() {
    let shop = shop(
        "tuning: {type: object, properties: {pitch: {type: string, nullable: true}}}",
        false,
        |call| {
            if call.method == "PUT" && call.body["tuning"].is_null() {
                return (422, json!({"missing": ["tuning"]}));
            }
            call.usual()
        },
    );
    let document = shop
        .project
        .read("openapi.yaml")
        .unwrap()
        .replace("\"patch\"", "\"put\"");
    shop.project.write(
        "openapi.yaml",
        &document.replace("[\"name\"]", "[\"name\",\"tuning\"]"),
    );
    shop.project.write("mapping.yaml", "version: 4\n");
    shop.project.json("van --fix", 0);
    assert_eq!(entry(&shop, "van")["update"], Json::Null);
}

#[test]
fn an_argument_that_must_not_be_changed_gets_its_constant_and_not_a_reset_alone() {
    let shop = shop("deleteAfter: {type: string}", false, |call| {
        if call.method == "POST" && call.body["deleteAfter"].is_null() {
            call.body["deleteAfter"] = "1d".into();
        }
        call.usual()
    });
    shop.project.write("mapping.yaml", "version: 4\n");
    assert_eq!(shop.project.json("van --fix", 0)["incomplete"], 1);
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"delete_after": {"default": "1d", "clear": "reset"}})
    );
}

#[test]
fn a_run_without_fix_deletes_its_objects_by_the_operation_that_it_has_found() {
    let shop = Shop::start(|call| call.usual());
    let mapping = "resources: {wagon: {create: POST /vans, read: 'GET /vans/{id}', update: 'PATCH /vans/{id}'}}";
    shop.project.write("mapping.yaml", mapping);
    let report = shop.project.json("wagon", 1);
    let lines = crate::runtime::advice::live::follow(&shop.project, &report);
    assert!(lines.contains("DELETE /vans/{id}"), "{lines}");
    shop.assert_untouched();
}

#[test]
fn overrides_hold_when_a_line_takes_the_arguments_out_of_their_envelope() {
    let shop = Shop::start(|call| {
        if call.method == "POST" {
            call.body = call.body["draft"].take();
        }
        match call.body["name"].as_str() {
            Some(name) if !name.ends_with(".zone") => (422, json!({})),
            _ => call.usual(),
        }
    });
    let body = "post: {requestBody: {content: {application/json: {schema: {type: object, required: [draft], \
        properties: {notify: {type: boolean}, draft: {type: object, required: [name], properties: {name: {type: string}}}}}}}}";
    let usual = "post: {requestBody: {$ref: '#/components/requestBodies/Shelf'}";
    shop.project.write(
        "openapi.yaml",
        &include_str!("shop.yaml").replacen(usual, body, 1),
    );
    shop.project.write("mapping.yaml", "version: 3\n");
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_shelf: {create: {draft: {name: '{unique}.zone'}}}}",
    );
    for _ in 0..2 {
        shop.project
            .json("shelf --fix --overrides overrides.yaml", 0);
        assert!(
            entry(&shop, "shelf")["create"]
                .to_string()
                .contains("draft")
        );
    }
}

#[test]
fn a_bulk_create_beside_a_sound_resource_is_no_missing_resource() {
    let shop = super::cases::case("bulk-create-beside-resource", |call| {
        let name = call.path.strip_prefix("/robots/");
        match (call.method, name, call.objects.contains_key(call.path)) {
            ("POST", None, _) => (400, json!({"error": "no new robot"})),
            ("POST", Some(name), false) => {
                let robot = json!({"name": name, "loud": false});
                call.objects.insert(call.path.to_owned(), robot.clone());
                (201, robot)
            }
            (_, Some(_), false) => (404, Json::Null),
            _ => call.usual(),
        }
    });
    let report = shop.project.json("robot --fix", 0);
    assert_eq!(
        (&report["unresolved"], &report["passed"]),
        (&Json::Null, &json!(1))
    );
    shop.assert_untouched();
}

#[test]
fn a_create_that_needs_an_optional_property_sends_null() {
    let shop = shop(
        "parent: {type: integer, nullable: true}",
        false,
        |call| match (call.method, call.body.get("parent")) {
            ("POST", None) => (400, json!({"parent": ["This field is required."]})),
            (_, Some(id)) if !id.is_null() => (400, json!({"parent": ["No such object."]})),
            _ => call.usual(),
        },
    );
    shop.project.write("mapping.yaml", "version: 4\n");
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"parent": {"default": null}})
    );
}

#[test]
fn a_property_that_only_the_error_names_becomes_an_argument() {
    let shop = Shop::start(|call| match (call.method, call.body.get("colour")) {
        ("POST", None) => (400, json!({"colour": ["This field is required."]})),
        _ => call.usual(),
    });
    shop.project.write("mapping.yaml", "version: 4\n");
    shop.project.json("van --fix", 0);
    let colour = json!({"undocumented": true, "required": true});
    assert_eq!(entry(&shop, "van")["attributes"], json!({"colour": colour}));
}
