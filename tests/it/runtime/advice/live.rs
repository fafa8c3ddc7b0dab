//! The lines in the report of `gen test --live`. `live::fix` applies those of its own servers in the same way.

use super::{line_with, merged};
use crate::live::Project;
use crate::live::shop::{Call, Response, Shop};
use serde_json::{Value as Json, json};

const SHOP: &str = include_str!("../../live/shop.yaml");

/// Writes the lines that `report` has beside its failures into the project's mapping and overlay, and returns them.
pub(crate) fn follow(project: &Project, report: &Json) -> String {
    let steps = report["resources"].as_object().unwrap().values();
    let steps = steps.flat_map(|one| one["steps"].as_object().unwrap().values());
    let problems = steps.filter_map(|one| one["failed"].as_array()).flatten();
    let entries = problems.flat_map(|one| one["suggestion"].as_array().unwrap());
    let mut lines = Vec::from_iter(entries.map(|one| one["line"].as_str().unwrap()));
    lines.sort_unstable();
    lines.dedup();
    assert!(!lines.is_empty(), "{report:#}");
    let mut mapping = project
        .read("mapping.yaml")
        .unwrap_or_else(|| "{}".to_owned());
    let mut overlay = "{overlay: 1.0.0, info: {title: Advice, version: '1'}}".to_owned();
    for line in &lines {
        if line.starts_with("actions: [") {
            overlay = merged(&overlay, line);
            project.write("advice.yaml", &overlay);
        } else {
            mapping = merged(&mapping, line);
        }
    }
    if project.read("advice.yaml").is_some() {
        mapping = merged(&mapping, "overlays: [advice.yaml]");
    }
    project.write("mapping.yaml", &mapping);
    lines.join("\n")
}

/// The run fails and prints a line with `part`. With all its lines, it passes. Returns the server and the first report.
#[track_caller]
fn cures(
    document: &str,
    behaviour: impl FnMut(&mut Call) -> Response + Send + 'static,
    part: &str,
) -> (Shop, Json) {
    let shop = Shop::start(behaviour);
    shop.project.write("openapi.yaml", document);
    shop.project.write("mapping.yaml", "{}");
    let report = shop.project.json("shelf --timeout 2", 1);
    let lines = follow(&shop.project, &report);
    assert!(lines.contains(part), "{lines}");
    shop.project.json("shelf --timeout 2", 0);
    (shop, report)
}

#[test]
fn a_deleted_object_that_is_a_412_or_null() {
    for (status, part) in [
        (412, "gone: [404, 412]"),
        (200, "{status: 200, body: null}"),
    ] {
        let behaviour = move |call: &mut Call| match (call.method, call.usual()) {
            ("GET", (404, _)) => (status, Json::Null),
            (_, other) => other,
        };
        cures(SHOP, behaviour, part);
    }
}

#[test]
fn a_deleted_object_that_has_a_flag() {
    let behaviour = |call: &mut Call| match (call.method, call.objects.get_mut(call.path)) {
        ("DELETE", Some(object)) => {
            object["exists"] = false.into();
            (204, Json::Null)
        }
        _ => {
            if call.method == "POST" {
                call.body["exists"] = true.into();
            }
            let (status, mut body) = call.usual();
            body.as_array_mut()
                .into_iter()
                .for_each(|all| all.retain(|one| one["exists"] != false));
            (status, body)
        }
    };
    cures(
        SHOP,
        behaviour,
        "soft_delete: {field: exists, values: [false]}",
    );
}

#[test]
fn a_patch_that_cannot_remove_a_value() {
    let patch = SHOP
        .lines()
        .find(|line| line.starts_with("    patch: "))
        .unwrap();
    let document = SHOP.replacen(
        patch,
        &format!("{patch}\n{}", patch.replace("patch", "put")),
        1,
    );
    let behaviour = |call: &mut Call| {
        match (call.method, call.objects.get_mut(call.path)) {
            ("PUT", Some(object)) => {
                *object = json!({"id": object["id"], "description": "", "admin": false})
            }
            ("PATCH", _) => call.body.as_object_mut().into_iter().for_each(|all| {
                all.retain(|_, value| !value.is_null() && *value != "");
            }),
            _ => {}
        }
        call.usual()
    };
    cures(
        &document,
        behaviour,
        r#"update: {call: "PUT /shelves/{id}"}"#,
    );
}

#[test]
fn a_required_id_that_the_server_assigns() {
    let chosen = "id: {type: integer, description: Chosen by the client.}";
    let document = SHOP
        .replace("required: [name]", "required: [id, name]")
        .replace("id: {type: integer, readOnly: true}", chosen);
    let behaviour = |call: &mut Call| {
        call.body.as_object_mut().map(|all| all.remove("id"));
        call.usual()
    };
    cures(&document, behaviour, "id: {computed: true}");
}

#[test]
fn an_argument_that_is_read_from_another_property_stays_an_argument() {
    let document = SHOP.replace(
        "        admin: {type: boolean}",
        "        admin: {type: boolean}\n        summary: {type: string, readOnly: true}",
    );
    let behaviour = |call: &mut Call| {
        let (status, mut body) = call.usual();
        let shelves = match &mut body {
            Json::Array(shelves) => shelves.as_mut_slice(),
            shelf => std::slice::from_mut(shelf),
        };
        for shelf in shelves.iter_mut().filter_map(Json::as_object_mut) {
            if let Some(text) = shelf.remove("description") {
                shelf.insert("summary".to_owned(), text);
            }
        }
        (status, body)
    };
    let (shop, _) = cures(&document, behaviour, "description: {from: summary}");
    shop.project.write("mapping.yaml", "{}");
    shop.api.take();
    let fixes = shop.project.json("shelf --fix", 0)["fixes"].to_string();
    assert!(fixes.contains("from: summary"), "{fixes}");
}

#[test]
fn values_in_a_deep_envelope() {
    let behaviour = |call: &mut Call| match call.usual() {
        (status @ (200 | 201), body @ Json::Object(_)) => {
            (status, json!({"result": {"data": body}}))
        }
        other => other,
    };
    let (_, report) = cures(SHOP, behaviour, "unwrap: /result/data");
    assert!(
        !report.to_string().contains("no response shows"),
        "{report:#}"
    );
}

/// The run passes, and a note has a line with `part`, which removes it.
#[track_caller]
fn cures_note(shop: &Shop, words: &str, before: &str, part: &str) {
    let notes = |mapping: &str| {
        shop.project.write("mapping.yaml", mapping);
        shop.project.json(words, 0)["resources"]["shop_shelf"]["notes"].take()
    };
    let all = notes(before);
    let text = String::from_iter(all.as_array().unwrap().iter().filter_map(Json::as_str));
    let left = notes(&merged(before, line_with(&text, part))).to_string();
    assert!(!left.contains(part), "{left}");
}

#[test]
fn a_list_that_hides_drift() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        for element in body.as_array_mut().into_iter().flatten() {
            element["admin"] = false.into();
        }
        (status, body)
    });
    cures_note(
        &shop,
        "shelf",
        "resources: {shelf: {refresh: list}}",
        "refresh: read",
    );
}

#[test]
fn an_optional_argument_that_cannot_be_removed() {
    let shop = Shop::start(|call| match call.body.get("size") {
        None | Some(Json::Null) if call.method == "PUT" => (422, json!({"message": "invalid"})),
        _ => call.usual(),
    });
    let document = SHOP.replace("patch:", "put:");
    let size = "        admin: {type: boolean}\n        size: {type: integer}";
    shop.project.write(
        "openapi.yaml",
        &document.replace("        admin: {type: boolean}", size),
    );
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_shelf: {create: {size: 3}}}",
    );
    cures_note(
        &shop,
        "shelf --overrides overrides.yaml",
        "version: 3",
        "size: {required: true}",
    );
}

#[test]
fn a_removed_value_that_stays_has_the_providers_warning_and_no_guessed_default() {
    let shop = Shop::start(|call| {
        if let Some(all) = call.body.as_object_mut() {
            all.retain(|name, value| name != "size" || !value.is_null());
        }
        call.usual()
    });
    let size = "        admin: {type: boolean}\n        size: {type: integer}";
    shop.project.write(
        "openapi.yaml",
        &SHOP.replace("        admin: {type: boolean}", size),
    );
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_shelf: {create: {size: 3}}}",
    );
    let words = "shelf --overrides overrides.yaml";
    let report = shop.project.json(words, 1);
    let detail = &report["resources"]["shop_shelf"]["steps"]["remove"]["failed"][0]["detail"];
    let detail = detail.as_str().unwrap();
    assert!(
        detail.contains("`size`") && !detail.contains("default: "),
        "{detail}"
    );
    shop.project.write(
        "mapping.yaml",
        "resources: {shelf: {attributes: {size: {default: 0}}}}",
    );
    shop.project.json(words, 0);
}
