//! `--fix` finds the update that the server carries out, and the values that it takes.

use super::shop::{Call, Response, Shop};
use serde_json::{Value as Json, json};

const LABELS: &str = "labels: {type: object, additionalProperties: {type: string}}";

/// A shop whose vans and shelves also have `properties`, and a `PUT` beside their `PATCH` if `has_put`.
pub(super) fn shop(
    properties: &str,
    has_put: bool,
    behaviour: impl FnMut(&mut Call) -> Response + Send + 'static,
) -> Shop {
    let shop = Shop::start(behaviour);
    let mut document: Json = serde_yaml::from_str(include_str!("shop.yaml")).unwrap();
    let more: Json = serde_yaml::from_str(&format!("{{{properties}}}")).unwrap();
    for (name, schema) in more.as_object().unwrap() {
        document["components"]["schemas"]["Shelf"]["properties"][name] = schema.clone();
    }
    for path in ["/vans/{id}", "/shelves/{id}"].iter().filter(|_| has_put) {
        let item = &mut document["paths"][path];
        item["put"] = item["patch"].clone();
    }
    shop.project.write("openapi.yaml", &document.to_string());
    shop
}

/// A shop whose vans alone have `properties`, and need those of `required`.
pub(super) fn vans(
    properties: &str,
    required: &[&str],
    behaviour: impl FnMut(&mut Call) -> Response + Send + 'static,
) -> Shop {
    let shop = Shop::start(behaviour);
    shop.project.write("mapping.yaml", "version: 4\n");
    shop.project.edit_document(|document| {
        let renamed = |one: &Json| one.to_string().replace("Shelf", "Van").parse().unwrap();
        for path in ["/vans", "/vans/{id}"] {
            document["paths"][path] = renamed(&document["paths"][path]);
        }
        let components = &mut document["components"];
        for kind in ["requestBodies", "responses", "schemas"] {
            components[kind]["Van"] = renamed(&components[kind]["Shelf"]);
        }
        let van = &mut components["schemas"]["Van"];
        let more: serde_json::Map<_, _> =
            serde_yaml::from_str(&format!("{{{properties}}}")).unwrap();
        van["properties"].as_object_mut().unwrap().extend(more);
        van["required"] = json!([&["name"], required].concat());
    });
    shop
}

/// The different values of the property in the requests since the last call, without null.
pub(super) fn sent(shop: &Shop, property: &str) -> Vec<Json> {
    let mut all = Vec::from_iter(
        shop.api
            .take()
            .into_iter()
            .map(|(_, body)| body[property].clone()),
    );
    all.retain(|one| !one.is_null());
    all.sort_by_key(Json::to_string);
    all.dedup();
    all
}

/// Makes inference take the `PATCH`.
pub(super) fn with_merge_patch(shop: &Shop) {
    let mut document: Json =
        serde_json::from_str(&shop.project.read("openapi.yaml").unwrap()).unwrap();
    for path in ["/vans/{id}", "/shelves/{id}"] {
        let schema = json!({"schema": {"$ref": "#/components/schemas/Shelf"}});
        document["paths"][path]["patch"]["requestBody"] =
            json!({"content": {"application/merge-patch+json": schema}});
    }
    shop.project.write("openapi.yaml", &document.to_string());
}

pub(super) fn entry(shop: &Shop, resource: &str) -> Json {
    let mapping = shop.project.read("mapping.yaml").unwrap_or_default();
    serde_yaml::from_str::<Json>(&mapping).unwrap_or_default()["resources"][resource].clone()
}

/// A `PATCH` only adds labels, and a `PUT` replaces the object.
fn adding_labels(call: &mut Call) -> Response {
    match (call.method, call.objects.get_mut(call.path)) {
        ("PATCH", Some(object)) if call.body.get("labels").is_some() => {
            let mut all = object["labels"].as_object().cloned().unwrap_or_default();
            let sent = call.body["labels"].as_object().into_iter().flatten();
            all.extend(
                sent.filter(|(_, one)| !one.is_null())
                    .map(|(key, one)| (key.clone(), one.clone())),
            );
            call.body["labels"] = all.into();
        }
        ("PUT", Some(object)) => {
            *object = json!({"id": object["id"], "description": "", "admin": false})
        }
        _ => {}
    }
    call.usual()
}

#[test]
fn a_put_takes_the_place_of_a_patch_that_leaves_keys() {
    let shop = shop(LABELS, true, adding_labels);
    with_merge_patch(&shop);
    let report = shop.project.json("van", 1).to_string();
    assert!(
        report.contains("PATCH leaves a removed value of `labels`"),
        "{report}"
    );
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["update"],
        json!({"call": "PUT /vans/{id}"})
    );
    assert_eq!(shop.project.json("van --fix", 0)["fixes"], json!([]));
    shop.assert_untouched();
}

#[test]
fn a_put_is_not_written_for_an_object_with_children() {
    let shop = shop(LABELS, true, adding_labels);
    with_merge_patch(&shop);
    let report = shop.project.json("shelf --fix", 1).to_string();
    assert!(report.contains("first check that PUT keeps"), "{report}");
    assert_eq!(entry(&shop, "shelf")["update"], Json::Null);
}

#[test]
fn an_update_leaves_out_a_token_that_makes_it_a_repetition() {
    let mut seen = Vec::new();
    let shop = shop("", false, move |call| {
        let token = call
            .body
            .as_object_mut()
            .and_then(|all| all.remove("ticket"));
        match (call.method, token) {
            ("POST", None) => (400, json!({"message": "ticket is required"})),
            ("PUT", Some(token)) if seen.contains(&token) => (200, call.objects[call.path].clone()),
            (method, token) => {
                seen.extend(token.filter(|_| method == "PUT"));
                call.usual()
            }
        }
    });
    let document = shop.project.read("openapi.yaml").unwrap();
    let document = document
        .replace("\"patch\"", "\"put\"")
        .replace("\"admin\":", "\"ticket\":{\"type\":\"string\"},\"admin\":");
    shop.project.write("openapi.yaml", &document);
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["update"],
        json!({"body": ["admin", "description", "name"]})
    );
}

#[test]
fn an_update_gets_a_create_only_argument_that_its_error_names() {
    let shop = shop("", false, |call| match call.method {
        "PUT" if call.body["zone"].is_null() => (400, json!({"message": "zone is missing"})),
        _ => call.usual(),
    });
    let mut document: Json = serde_json::from_str(
        &shop
            .project
            .read("openapi.yaml")
            .unwrap()
            .replace("\"patch\"", "\"put\""),
    )
    .unwrap();
    let zone =
        json!({"type": "object", "required": ["zone"], "properties": {"zone": {"type": "string"}}});
    let schema = json!({"allOf": [{"$ref": "#/components/schemas/Shelf"}, zone]});
    document["paths"]["/vans"]["post"]["requestBody"] =
        json!({"content": {"application/json": {"schema": schema}}});
    shop.project.write("openapi.yaml", &document.to_string());
    shop.project.json("van --fix", 0);
    assert_eq!(entry(&shop, "van")["attributes"]["zone"]["replace"], false);
}

#[test]
fn an_error_about_another_argument_makes_no_replacement() {
    let shop = shop("motto: {type: string}", false, |call| match call.method {
        "PATCH" if !call.body["motto"].is_null() => {
            (422, json!({"message": "admin must be set with it"}))
        }
        _ => call.usual(),
    });
    let report = shop.project.json("van --fix", 1);
    assert_eq!(
        entry(&shop, "van")["attributes"]["motto"]["replace"],
        Json::Null,
        "{report}"
    );
}

#[test]
fn an_error_that_asks_for_json_gives_the_sample() {
    let shop = shop("layout: {type: string}", false, |call| {
        if let Some(text) = call.body["layout"].as_str().filter(|text| !text.is_empty()) {
            let Ok(mut layout @ Json::Object(_)) = serde_json::from_str(text) else {
                return (400, json!({"layout": ["JSON not valid"]}));
            };
            layout["revision"] = 1.into();
            call.body["layout"] = layout.to_string().into();
        }
        call.usual()
    });
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"]["layout"]["equal"],
        "subset"
    );
}

#[test]
fn a_member_that_only_a_create_fills_in_is_left_to_the_server() {
    let look = "look: {type: object, properties: {motto: {type: string}, rank: {type: integer, nullable: true}}}";
    let shop = shop(look, false, |call| {
        if call.method == "POST"
            && call.body["look"].is_object()
            && call.body["look"]["rank"].is_null()
        {
            call.body["look"]["rank"] = 7.into();
        }
        call.usual()
    });
    shop.project.json("van --fix", 0);
    let rank = &entry(&shop, "van")["attributes"]["look.rank"];
    assert!(
        rank["clear"] == "reset" || rank["default"] == "server",
        "{rank}"
    );
}

#[test]
fn a_record_with_a_stamp_is_equal_by_its_subset() {
    let shop = shop("record: {}", false, |call| {
        if call.body["record"].is_object() {
            call.body["record"]["id"] = "r1".into();
            call.body["record"]["last_modified"] = 1_700_000_000_000_u64.into();
        }
        call.usual()
    });
    shop.project.write(
        "mapping.yaml",
        "resources: {van: {attributes: {record: {equal: subset}}}}\n",
    );
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_van: {update: {record: '{\"a\": 1}'}}}\n",
    );
    let output = shop
        .project
        .command("van --yes --format json --overrides overrides.yaml")
        .output()
        .unwrap();
    let report: Json = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(
        report["resources"]["shop_van"]["steps"]["update"], "passed",
        "{report}"
    );
}

#[test]
fn a_property_without_an_argument_leaves_the_resource_incomplete_unless_the_mapping_ignores_it() {
    let shop = shop(
        "'€': {type: string}, motto: {type: string}",
        false,
        |call| call.usual(),
    );
    let mapping = "resources: {van: {attributes: {motto: {ignore: true}}}}\n";
    shop.project.write("mapping.yaml", mapping);
    let van = shop.project.json("van", 0)["resources"]["shop_van"].take();
    assert_eq!(van["verdict"], "incomplete", "{van}");
    assert!(
        van["arguments"]["€"]["create"]["not_tried"].is_string(),
        "{van}"
    );
    assert_eq!(van["arguments"]["motto"], Json::Null, "{van}");
}

#[test]
fn the_verdict_names_a_replacement_and_a_property_without_an_argument() {
    let shop = shop("motto: {type: string}", false, |call| call.usual());
    let mapping =
        "resources: {van: {attributes: {motto: {ignore: true}, description: {replace: true}}}}\n";
    shop.project.write("mapping.yaml", mapping);
    let van = shop.project.json("van", 0)["resources"]["shop_van"].take();
    assert_eq!(
        van["unverified"],
        json!({"motto": "the API's create accepts it, but the resource has no such argument"})
    );
    assert_eq!(
        van["notes"],
        json!(["changing `description` forces replacement"])
    );
}

#[test]
fn a_constant_suffix_gets_the_accepting_line() {
    let shop = shop("motto: {type: string}", false, |call| {
        if let Some(motto) = call.body["motto"]
            .as_str()
            .filter(|one| !one.is_empty() && !one.ends_with(".internal"))
        {
            call.body["motto"] = json!(format!("{motto}.internal"));
        }
        call.usual()
    });
    assert!(
        shop.project
            .json("van", 1)
            .to_string()
            .contains("a similar value")
    );
    shop.project.json("van --fix", 0);
    let after = shop.project.json("van", 0);
    assert!(!after.to_string().contains("similar"), "{after}");
    assert_eq!(
        entry(&shop, "van")["attributes"]["motto"],
        json!({"equal": "similar"})
    );
}

#[test]
fn additions_to_a_list_get_an_accepting_line_and_those_to_a_map_need_none() {
    let properties = "roles: {type: array, items: {type: string}}, \
        labels: {type: object, additionalProperties: {type: string}}, \
        rules: {type: array, items: {type: object, required: [mode], properties: {mode: {type: string}}}}, \
        plain: {type: array, items: {type: string}}";
    let shop = shop(properties, false, |call| {
        for (name, own) in [
            ("roles", json!("admin")),
            ("rules", json!({"mode": "audit"})),
        ] {
            let all = call.body.get_mut(name).and_then(|one| one.as_array_mut());
            if let Some(all) = all.filter(|all| !all.is_empty() && !all.contains(&own)) {
                all.push(own);
            }
        }
        let labels = call
            .body
            .get_mut("labels")
            .and_then(|one| one.as_object_mut());
        if let Some(all) = labels.filter(|all| !all.is_empty()) {
            all.insert("managed".to_owned(), json!("yes"));
        }
        call.usual()
    });
    // An import cannot know which elements are the server's, so only that step fails.
    let mut steps = shop.project.json("van --fix", 1)["resources"]["shop_van"]["steps"].take();
    steps["import"].take();
    assert!(!steps.to_string().contains("failed"), "{steps}");
    let line = json!({"equal": "similar"});
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"roles": line, "rules": line})
    );
}

#[test]
fn a_sorted_list_is_found_although_its_example_has_one_element() {
    let properties = "fields: {type: array, items: {type: string}, example: [title]}";
    let shop = shop(properties, false, |call| {
        if let Some(all) = call
            .body
            .get_mut("fields")
            .and_then(|one| one.as_array_mut())
        {
            all.sort_by_key(ToString::to_string);
        }
        call.usual()
    });
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"fields": {"order": "ignore"}})
    );
}
