//! The live test finds the cause of a fault before it blames an argument, a type or the server.

use super::cases::case;
use super::shop::Shop;
use super::updates::{entry, shop, vans, with_merge_patch};
use serde_json::{Value as Json, json};

#[test]
fn an_argument_that_needs_another_forces_no_replacement() {
    let properties = "width: {type: integer, nullable: true}, scale: {type: string, enum: [mm, in], nullable: true}, \
    plate: {type: string}";
    let shop = vans(properties, &[], |call| {
        if call.body["width"].is_null() != call.body["scale"].is_null() {
            return (400, json!({"errors": ["A size needs a unit"]}));
        }
        match (call.method, call.body.get("plate")) {
            ("PATCH", Some(_)) => (400, json!({"errors": ["No"]})),
            _ => call.usual(),
        }
    });
    shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"],
        json!({"plate": {"replace": true}})
    );
}

#[test]
fn an_update_that_fails_without_a_change_forces_no_replacement() {
    let shop = vans("", &[], |call| match call.method {
        "PATCH" => (400, json!({"message": "serial is read-only"})),
        _ => call.usual(),
    });
    assert_eq!(shop.project.json("van --fix", 1)["fixes"], json!([]));
}

#[test]
fn a_patch_that_only_adds_to_a_required_list_gives_way_to_the_put() {
    let shop = shop(
        "doors: {type: array, items: {type: string}}",
        true,
        |call| {
            if call.method == "POST" && call.body["doors"].is_null() {
                return (400, json!({"doors": ["required"]}));
            }
            if let ("PATCH", Some(Json::Array(doors))) = (call.method, call.body.get_mut("doors")) {
                doors.extend(call.objects[call.path]["doors"].as_array().unwrap().clone());
            }
            call.usual()
        },
    );
    with_merge_patch(&shop);
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["required"] = json!(["name", "doors"])
    });
    shop.project.json("van --fix", 0);
    assert!(
        entry(&shop, "van")["update"]
            .to_string()
            .contains("PUT /vans/{id}")
    );
}

#[test]
fn an_undocumented_property_is_read_although_it_gets_no_value() {
    let shop = vans("role: {type: string}", &[], |call| {
        if call.method == "POST" {
            call.body["role"] = "guest".into();
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let responses = &mut document["components"]["responses"];
        responses["Van"] = responses["Shelf"].clone();
    });
    shop.project.json("van --fix", 0);
    assert_eq!(entry(&shop, "van")["attributes"]["role"]["read"], "always");
}

#[test]
fn a_counter_does_not_make_a_singleton_a_leftover() {
    let mut position = 40;
    let shop = Shop::start(move |call| {
        position += u32::from(call.method == "PUT");
        let (status, mut settings) = call.usual();
        settings["position"] = position.into();
        (status, settings)
    });
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {settings: /settings}",
    );
    shop.project.json("settings", 0);
    assert_eq!(shop.objects()["/settings"]["title"], "Theirs");
}

#[test]
fn a_leftover_has_the_error_of_its_read() {
    let shop = vans("plate: {type: string}", &[], |call| {
        match call.objects.get(call.path) {
            Some(van) if van["plate"].is_string() => (500, json!("internal error")),
            _ => call.usual(),
        }
    });
    let report = shop.project.json("van", 1);
    assert!(
        report["leftovers"][0]["reason"]
            .to_string()
            .contains("returned 500"),
        "{report}"
    );
}

#[test]
fn a_stuck_object_leaves_the_texts_of_other_types_tested() {
    let shop = shop("keeper: {type: string}", false, |call| {
        let is_kept = call
            .objects
            .get(call.path)
            .is_some_and(|one| one["keeper"].is_string());
        match (call.method, call.path.starts_with("/shelves")) {
            ("DELETE", true) if is_kept => return (409, json!("kept")),
            ("PATCH", true) => call
                .body
                .as_object_mut()
                .unwrap()
                .retain(|name, _| name != "keeper" && name != "description"),
            _ => {}
        }
        call.usual()
    });
    let report = shop.project.json("shelf van", 1);
    assert_ne!(report["leftovers"], json!([]));
    assert_eq!(
        report["resources"]["shop_van"]["arguments"]["description"]["update"], "proven",
        "{report}"
    );
}

#[test]
fn an_object_that_a_write_puts_into_another_namespace_is_deleted_there() {
    let shop = case("namespace-in-body", |call| {
        let drawer = call.body["drawer"]
            .as_str()
            .filter(|one| !one.is_empty())
            .or(call.query.strip_prefix("drawer="));
        let path = format!("/{}{}", drawer.unwrap_or("main"), call.path);
        match call.method {
            "PUT" => drop(call.objects.insert(path.clone(), call.body.clone())),
            "DELETE" => return (204, call.objects.remove(&path).unwrap_or_default()),
            _ => {}
        }
        call.objects
            .get(&path)
            .map_or((404, json!("not found")), |one| (200, one.clone()))
    });
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {note: {at: /notes, consistency: {read_retry: 1s}}}",
    );
    shop.project.overridden(
        "--timeout 1",
        "rules: [{match: '*:drawer', values: [spare]}]",
        1,
    );
    shop.assert_untouched();
}

#[test]
fn the_id_of_a_test_object_is_not_masked() {
    let id = "6f1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3";
    let shop = vans("id: {type: string, readOnly: true}", &[], move |call| {
        call.path = call.path.replace(id, "").leak();
        if call.method == "DELETE" && call.objects.contains_key(call.path) {
            call.usual();
            return (400, json!({"id": call.path.replace("/vans/", id)}));
        }
        let (status, mut van) = call.usual();
        if status < 300 {
            van["id"] = format!("{id}{}", van["id"]).into();
        }
        (status, van)
    });
    shop.project.edit_document(|document| {
        document["paths"]["/vans/{id}"]["parameters"][0]["schema"]["type"] = "string".into()
    });
    let report = shop.project.json("van", 1);
    let response = &report["resources"]["shop_van"]["steps"]["destroy"]["failed"][0]["response"];
    assert!(response.to_string().contains(id), "{report}");
}

#[test]
fn an_object_under_its_own_name_is_read() {
    let shop = case("keyed-by-name", |call| {
        match (call.method, call.objects.get(call.path)) {
            ("PUT" | "POST", _) => {
                call.objects.insert(
                    call.path.to_owned(),
                    json!({"kind": call.body["kind"], "options": call.body["options"]}),
                );
                (200, json!({"accepted": true}))
            }
            (_, None) => (404, json!("not found")),
            ("GET", Some(depot)) => (200, json!({&call.path["/depots/".len()..]: depot})),
            _ => call.usual(),
        }
    });
    shop.project.write("mapping.yaml", "version: 4\n");
    let report = shop.project.json("--fix", 0);
    assert_eq!(
        report["resources"]["acme_depot"]["arguments"]["kind"]["import"], "proven",
        "{report}"
    );
}

#[test]
fn a_required_etag_that_the_document_omits_needs_a_live_test() {
    let shop = Shop::start(|call| call.usual());
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {van: {etag: required}}",
    );
    let text = super::printed(&shop.project.generator("test van").output().unwrap());
    assert!(
        text.contains("needs a live test") && !text.contains("etag: never"),
        "{text}"
    );
}

#[test]
fn the_property_that_spoils_every_update_is_named_and_left_to_the_user() {
    let shop = vans("plate: {type: string}", &["plate"], |call| {
        match call.method {
            "PUT" if call.body["plate"].is_string() || call.body["name"].is_null() => {
                (400, json!("No"))
            }
            _ => call.usual(),
        }
    });
    shop.project.edit_document(|document| {
        let item = document["paths"]["/vans/{id}"].as_object_mut().unwrap();
        let update = item.remove("patch").unwrap();
        item.insert("put".to_owned(), update);
    });
    shop.project.write(
        "mapping.yaml",
        "version: 4\nresources: {van: {update: {body: full}}}",
    );
    let report = shop.project.json("van --fix", 1);
    let problem = &report["resources"]["shop_van"]["steps"]["update"]["failed"][0];
    assert!(
        problem["suggestion"]
            .to_string()
            .contains("repeats `plate`"),
        "{report}"
    );
    assert_eq!(report["fixes"], json!([]));
}

#[test]
fn a_finding_of_three_types_becomes_one_rule_that_names_them() {
    let shop = shop("weight: {type: integer}", false, |call| {
        match call.body.get("weight") {
            None if call.method == "POST" => call.body["weight"] = 100.into(),
            Some(Json::Null) => return (400, json!({"weight": ["invalid"]})),
            _ => {}
        }
        call.usual()
    });
    shop.project.write("mapping.yaml", "version: 4\n");
    shop.project.json("--fix", 0);
    let mapping = shop.project.read("mapping.yaml").unwrap();
    assert!(
        mapping.contains("van}:weight\", ")
            && mapping.matches("clear: reset").count() == 1
            && mapping.matches("default: 100").count() == 1,
        "{mapping}"
    );
}

#[test]
fn an_object_that_the_search_has_deleted_is_no_leftover() {
    let shop = case("namespace-in-body", |call| {
        match call.method {
            "PUT" => drop(call.objects.insert(call.path.to_owned(), call.body.clone())),
            "DELETE" => return (204, call.objects.remove(call.path).unwrap_or_default()),
            _ => {}
        }
        call.objects
            .get(call.path)
            .map_or((404, json!("not found")), |one| (200, one.clone()))
    });
    shop.project
        .write("mapping.yaml", "version: 4\nresources: {note: /notes}");
    assert_eq!(shop.project.json("--fix", 0)["leftovers"], json!([]));
    shop.assert_untouched();
}
