//! A reference gets an object of the run, or one that the user has looked up.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{sent, vans};
use serde_json::json;

const LINK: &str = "{type: object, properties: {id: {oneOf: [{type: string, format: uuid}, {type: integer}]}, kind: {type: string}}}";
const SHELF: &str = "{$ref: '#/components/schemas/Shelf'}";

/// Takes the id of a shelf, alone or in an object, and returns it in an object.
fn resolving(call: &mut Call) -> Response {
    for name in ["shelf", "home", "start", "finish"] {
        let Some(value) = call.body.get_mut(name).filter(|one| !one.is_null()) else {
            continue;
        };
        let id = value.get("id").unwrap_or(value).clone();
        if !call.objects.contains_key(&format!("/shelves/{id}")) {
            return (400, json!({name: ["no such object"]}));
        }
        *value = json!({"id": id});
    }
    match call.body.get("start") {
        Some(start) if *start == call.body["finish"] => (400, json!("the ends are equal")),
        _ => call.usual(),
    }
}

#[track_caller]
fn assert_passes(shop: &Shop, overrides: &str, argument: &str) {
    let report = shop.project.overridden("van", overrides, 0);
    assert_eq!(report["passed"], 1, "{report}");
    assert_eq!(
        report["resources"]["shop_van"]["arguments"][argument]["update"], "proven",
        "{report}"
    );
}

#[test]
fn an_object_with_an_id_is_a_reference_with_or_without_a_mapping() {
    for (mapping, argument) in [
        ("", "shelf"),
        (
            "resources: {van: {attributes: {shelf_id: {type: reference}}}}",
            "shelf_id",
        ),
        (
            "rules: [{match: '*:*', where: {properties: kind}, type: reference}]",
            "shelf_id",
        ),
    ] {
        let shop = vans(&format!("shelf: {LINK}"), &["shelf"], resolving);
        shop.project
            .write("mapping.yaml", &format!("version: 4\n{mapping}"));
        assert_passes(&shop, "", argument);
        shop.assert_untouched();
    }
}

#[test]
fn a_rule_that_skips_an_id_of_several_types_is_told_how_to_take_it() {
    let shop = vans(&format!("shelf: {LINK}"), &["shelf"], resolving);
    let model_with = |condition: &str| {
        let rule = format!("{{match: 'van:shelf', type: reference{condition}}}");
        let mapping = format!("version: 4\nrules: [{rule}]");
        shop.project.write("mapping.yaml", &mapping);
        let mut command = shop.project.generator("model --mapping mapping.yaml");
        printed(&command.output().unwrap())
    };
    let condition = "where: {properties: id}";
    assert!(model_with("").contains(&format!("add `{condition}`")));
    assert!(model_with(&format!(", {condition}")).contains("shelf_id:"));
}

#[test]
fn the_schema_names_the_target_and_two_references_get_two_objects() {
    let shop = vans(
        &format!("start: {SHELF}, finish: {SHELF}"),
        &["start", "finish"],
        resolving,
    );
    shop.project.write(
        "mapping.yaml",
        "version: 4\nignore: ['/shelves/*/boxes/**']\nrules: [{match: 'van:*', type: reference}]",
    );
    assert_passes(&shop, "", "finish_id");
    shop.assert_untouched();
}

#[test]
fn a_reference_without_a_target_gets_no_value_until_the_user_names_one() {
    let shop = vans(&format!("home: {LINK}"), &[], resolving);
    let report = shop.project.json("van", 0);
    let reason = report["resources"]["shop_van"]["unverified"]["home"].to_string();
    assert!(reason.contains("`reference`"), "{report}");
    assert!(sent(&shop, "home").is_empty());
    shop.project.write(
        "mapping.yaml",
        "version: 4\nrules: [{match: 'van:home', clear: send_null}]",
    );
    assert_passes(
        &shop,
        "rules: [{match: '*:home', reference: shelf}]",
        "home",
    );
}

#[test]
fn a_lookup_supplies_existing_objects_and_changes_none() {
    let shop = vans(&format!("shelf: {LINK}"), &["shelf"], resolving);
    shop.store().get_mut("/shelves/2").unwrap()["name"] = "top".into();
    let rules = "rules: [{match: '*:shelf', lookup: shelf, values: [{name: top}, {id: 1}]}]";
    assert_passes(&shop, rules, "shelf");
    assert!(shop.writes().iter().all(|line| line.contains("/vans")));
    shop.project
        .write("overrides.yaml", &rules.replace("top", "low"));
    let error = printed(&shop.project.output("van -y --overrides overrides.yaml", 1));
    assert!(error.contains(r#"the lookup of {"name":"low"}"#), "{error}");
    assert!(shop.writes().is_empty());
}

#[test]
fn a_fixture_is_created_for_an_optional_reference_and_is_not_tested() {
    let shop = vans("shelf_id: {type: integer, nullable: true}", &[], |call| {
        call.usual()
    });
    let report = shop.project.overridden("van --fix", "fixtures: [shelf]", 0);
    assert_eq!(
        report["resources"]["shop_van"]["steps"]["reference"],
        "passed"
    );
    assert!(report["resources"]["shop_shelf"].is_null());
    shop.assert_untouched();
}

#[test]
fn a_create_that_cannot_work_fails_quickly_and_asks_for_all_values() {
    let shop = vans(
        "depot: {type: string}, route: {type: string}",
        &["depot", "route"],
        |call| match call.method {
            "POST" => (400, json!({"depot": ["unknown"], "route": ["unknown"]})),
            _ => call.usual(),
        },
    );
    let report = shop.project.json("van --fix", 1);
    assert!(
        report.to_string().contains("{depot: VALUE, route: VALUE}"),
        "{report}"
    );
    assert!(shop.writes().len() <= 8);
}

#[test]
fn the_defaults_of_an_object_that_only_links_others_are_found() {
    let properties = format!(
        "top_shelf: {LINK}, low_shelf: {LINK}, weight: {{type: integer}}, lanes: {{type: string}}"
    );
    let shop = vans(&properties, &[], |call| {
        for name in ["top_shelf", "low_shelf"] {
            let id = call.body[name]["id"].to_string().replace('"', "");
            if id != "null" && !call.objects.contains_key(&format!("/shelves/{id}")) {
                return (400, json!({name: ["no such shelf"]}));
            }
        }
        for (name, default) in [("weight", json!(100)), ("lanes", json!("1-4"))] {
            match call.body.get(name) {
                None if (call.method, call.path) == ("POST", "/vans") => call.body[name] = default,
                Some(one) if one.is_null() || one == "" => {
                    return (400, json!({name: ["invalid"]}));
                }
                _ => {}
            }
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let van = &mut document["components"]["schemas"]["Van"];
        van["required"] = json!(["top_shelf", "low_shelf"]);
        van["properties"]
            .as_object_mut()
            .unwrap()
            .retain(|name, _| name != "name" && name != "description");
    });
    let rules = "{fixtures: [shelf], rules: [{match: 'van:lanes', values: [1-2]}]}";
    shop.project.overridden("van --fix", rules, 0);
    assert_eq!(
        super::updates::entry(&shop, "van")["attributes"],
        json!({
            "weight": {"default": 100, "clear": "reset"},
            "lanes": {"default": "1-4", "clear": "reset"},
            "top_shelf": {"reference": "shelf.id"},
            "low_shelf": {"reference": "shelf.id"},
        })
    );
    shop.assert_untouched();
}

#[test]
fn a_parent_of_the_same_type_is_another_object() {
    let shop = vans("parent_id: {type: integer, nullable: true}", &[], |call| {
        call.usual()
    });
    assert_passes(&shop, "", "parent_id");
    shop.assert_untouched();
}

#[test]
fn a_required_reference_without_a_target_gets_no_invented_id() {
    let shop = vans(
        &format!("home: {LINK}, start: {LINK}"),
        &["home", "start"],
        resolving,
    );
    let report = shop.project.json("van --fix", 1).to_string();
    assert!(
        report.contains("needs `home`") && report.contains("needs `start`"),
        "{report}"
    );
    assert!(report.contains("accepts a create without"), "{report}");
    assert!(sent(&shop, "home").is_empty());
    shop.assert_untouched();
}

#[test]
fn an_object_with_an_id_and_values_of_its_own_is_no_reference() {
    let permit = "permit: {type: object, nullable: true, properties: {id: {type: string}, valid: {type: boolean}}}";
    let report = vans(permit, &[], |call| call.usual())
        .project
        .json("van", 0);
    assert_eq!(
        report["resources"]["shop_van"]["arguments"]["permit.valid"]["update"], "proven",
        "{report}"
    );
}

#[test]
fn the_schema_names_the_target_without_pages_too() {
    let shop = vans(&format!("start: {SHELF}"), &["start"], resolving);
    let mapping = "version: 4\ngenerate: {docs: false}\nignore: ['/shelves/*/boxes/**']\nrules: [{match: 'van:*', type: reference}]";
    shop.project.write("mapping.yaml", mapping);
    assert_passes(&shop, "", "start_id");
}

#[test]
fn each_target_is_created_once_for_a_resource() {
    let shop = vans(&format!("shelf: {LINK}"), &["shelf"], resolving);
    assert_eq!(
        shop.project.overridden("van --fix", "fixtures: [shelf]", 0)["passed"],
        1
    );
    assert_eq!(
        shop.writes()
            .iter()
            .filter(|line| *line == "POST /shelves")
            .count(),
        2
    );
    shop.assert_untouched();
}

#[test]
fn a_sensitive_reference_is_removed_and_its_drift_is_tested() {
    let shop = vans("shelf_id: {type: integer, nullable: true}", &[], |call| {
        call.usual()
    });
    shop.project.write(
        "mapping.yaml",
        "version: 4\nrules: [{match: 'van:shelf_id', sensitive: true}]",
    );
    assert_passes(&shop, "fixtures: [shelf]", "shelf_id");
}

#[test]
fn the_type_and_the_id_of_a_generic_reference_change_together() {
    let properties = "load_type: {type: string}, load_id: {type: integer}";
    let rules = "rules: [{match: '*:load_type', values: [shelves, boxes]}, {match: '*:load_id', reference: shelf}]";
    let update = "\nresources: {shop_van: {update: {load_id: '{shop_box.id}'}}}";
    for (overrides, verdict) in [
        (rules.to_owned(), "incomplete"),
        (rules.to_owned() + update, "passed"),
    ] {
        let shop = vans(properties, &["load_type", "load_id"], |call| {
            let (status, van) = call.usual();
            if let Some(kind) = van["load_type"].as_str().filter(|_| call.method != "GET") {
                let end = format!("/{kind}/{}", van["load_id"]);
                assert!(
                    call.objects.keys().any(|path| path.ends_with(&end)),
                    "{van}"
                );
            }
            (status, van)
        });
        let report = shop.project.overridden("van", &overrides, 0);
        assert_eq!(
            report["resources"]["shop_van"]["verdict"], verdict,
            "{report}"
        );
        shop.assert_untouched();
    }
}

/// Documents a collection of objects that have a name and these optional ids.
fn add_collection(shop: &Shop, path: &str, ids: &[&str]) {
    let mut schema = json!({"type": "object", "required": ["name"], "properties": {
        "id": {"type": "integer", "readOnly": true}, "name": {"type": "string"},
    }});
    for name in ids {
        schema["properties"][*name] = json!({"type": "integer"});
    }
    let body = json!({"description": "One.", "content": {"application/json": {"schema": schema}}});
    shop.project.edit_document(|document| {
        let paths = &mut document["paths"];
        paths[path] = json!({"post": {"requestBody": body, "responses": {"201": body}}});
        paths[format!("{path}/{{id}}")] = json!({
            "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "integer"}}],
            "get": {"responses": {"200": body}},
            "delete": {"responses": {"204": {"description": "Deleted."}}},
        });
    });
}

/// A van and its ramp must have the same shelf and the same depot.
fn with_ramp_of_same_owner(call: &mut Call) -> Response {
    if call.path.starts_with("/vans") && matches!(call.method, "POST" | "PATCH") {
        let stored = call.objects.get(call.path).cloned().unwrap_or_default();
        let value = |name: &str| call.body.get(name).unwrap_or(&stored[name]).clone();
        let ramp = call.objects.get(&format!("/ramps/{}", value("ramp_id")));
        let owners = ["shelf_id", "depot_id"];
        if !ramp.is_some_and(|ramp| owners.iter().all(|name| ramp[*name] == value(name))) {
            return (400, json!({"message": "they do not belong together"}));
        }
    }
    call.usual()
}

#[test]
fn a_reference_moves_with_the_owner_of_its_target() {
    for (words, rule) in [
        ("van --fix", ""),
        ("van", "{match: 'van:shelf_id', needs: [ramp_id]}"),
    ] {
        let properties = "shelf_id: {type: integer}, ramp_id: {type: integer}";
        let shop = vans(
            properties,
            &["shelf_id", "ramp_id"],
            with_ramp_of_same_owner,
        );
        add_collection(&shop, "/ramps", &["shelf_id"]);
        let overrides = format!(
            "fixtures: [shelf, ramp]\nrules: [{{match: 'ramp:shelf_id', always: true}}, {rule}]"
        );
        let report = shop.project.overridden(words, &overrides, 0);
        let checks = &report["resources"]["shop_van"]["arguments"]["shelf_id"];
        assert_eq!(checks["update"], "proven", "{report}");
        shop.assert_untouched();
    }
}

#[test]
fn an_owner_of_another_type_displaces_the_first_also_in_the_dependent() {
    let id = "{type: integer, nullable: true}";
    let properties = format!("shelf_id: {id}, depot_id: {id}, ramp_id: {{type: integer}}");
    let shop = vans(&properties, &["ramp_id"], with_ramp_of_same_owner);
    add_collection(&shop, "/ramps", &["shelf_id", "depot_id"]);
    add_collection(&shop, "/depots", &[]);
    let mapping =
        "version: 5\nresources: {van: {relations: [{exactly_one: [shelf_id, depot_id]}]}}";
    shop.project.write("mapping.yaml", mapping);
    let overrides = "fixtures: [shelf, depot, ramp]\nrules:\n\
        - {match: '{van,ramp}:shelf_id', always: true}\n\
        - {match: 'van:shelf_id', needs: [ramp_id]}";
    assert_passes(&shop, overrides, "depot_id");
    shop.assert_untouched();
}

#[test]
fn a_namesake_does_not_stand_in_for_an_ignored_target() {
    let shop = vans(&format!("secret_depot: {LINK}"), &[], resolving);
    add_collection(&shop, "/depots", &[]);
    add_collection(&shop, "/secret-depots", &[]);
    shop.project
        .write("mapping.yaml", "version: 4\nignore: ['/secret-depots/**']");
    let text = printed(&shop.project.output("van --dry-run", 0));
    assert!(text.contains("reference: RESOURCE}"), "{text}");
    assert!(!text.contains("of: depot"), "{text}");
}

#[test]
fn a_dry_run_has_one_list_of_fixtures() {
    let properties = "shelf_id: {type: integer}, depot_id: {type: integer}";
    let shop = vans(properties, &["shelf_id"], resolving);
    add_collection(&shop, "/depots", &[]);
    let text = printed(&shop.project.output("van --fix --dry-run", 0));
    let lists = Vec::from_iter(text.lines().filter(|line| line.starts_with("fixtures:")));
    assert_eq!(lists, ["fixtures: [depot, shelf]"]);
}

#[test]
fn one_of_several_references_is_set_and_the_dry_run_asks_for_nothing() {
    for (relation, rule) in [
        ("exactly_one", ""),
        ("at_least_one", ""),
        ("exactly_one", "{match: 'van:shelf_id', always: true}"),
    ] {
        let id = "{type: integer, nullable: true}";
        let shop = vans(&format!("shelf_id: {id}, depot_id: {id}"), &[], |call| {
            call.usual()
        });
        add_collection(&shop, "/depots", &[]);
        let mapping = format!(
            "version: 5\nresources: {{van: {{relations: [{{{relation}: [shelf_id, depot_id]}}]}}}}"
        );
        shop.project.write("mapping.yaml", &mapping);
        assert_passes(
            &shop,
            &format!("fixtures: [shelf, depot]\nrules: [{rule}]"),
            "depot_id",
        );
        let text = printed(
            &shop
                .project
                .output("van --dry-run --overrides overrides.yaml", 0),
        );
        assert!(!text.contains("Not every resource"), "{text}");
    }
}

#[test]
fn a_dry_run_suggests_the_form_that_a_reference_needs() {
    let property = "shelf_id: {type: integer, description: Must be a roof shelf.}";
    let shop = vans(property, &["shelf_id"], |call| {
        let shelf = format!("/shelves/{}", call.body["shelf_id"]);
        match call.objects.get(&shelf) {
            Some(shelf) if shelf["kind"] != "roof" => (400, json!({"shelf_id": ["not a roof"]})),
            _ => call.usual(),
        }
    });
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["properties"]["kind"] =
            json!({"type": "string", "enum": ["wall", "roof"]});
    });
    let rule = r#"{match: "van:shelf_id", reference: roof_shelf}"#;
    let form = r#"{name: roof_shelf, of: shelf, create: {kind: "roof"}}"#;
    let text = printed(&shop.project.output("van --dry-run", 0));
    assert!(text.contains(rule) && text.contains(form), "{text}");

    let overrides = format!("fixtures: [{form}]\nrules: [{rule}]");
    assert_passes(&shop, &overrides, "shelf_id");
    let words = "van --dry-run --overrides overrides.yaml";
    let text = printed(&shop.project.output(words, 0));
    assert!(!text.contains("with its form"), "{text}");
}
