//! `--fix` derives the mapping from the server's behaviour.

use super::shop::{Call, Response, Shop};
use serde_json::{Value as Json, json};

/// The run fails, and passes with the lines that it prints. So does `--fix`, which adds `expected`, and nothing in a second run.
#[track_caller]
fn assert_fixed(expected: &str, behaviour: impl FnMut(&mut Call) -> Response + Send + 'static) {
    let shop = Shop::start(behaviour);
    let project = &shop.project;
    let report = project.json("shelf", 1);
    assert_eq!(project.read("mapping.yaml"), None);
    crate::runtime::advice::live::follow(project, &report);
    project.json("shelf", 0);
    std::fs::remove_file(project.folder.path().join("mapping.yaml")).expect("removed");
    let fixes = project.json("shelf --fix", 0)["fixes"].to_string();
    assert!(fixes.contains(expected), "{fixes}");
    let mapping = project.read("mapping.yaml");
    assert_eq!(project.json("shelf --fix", 0)["fixes"], json!([]));
    assert_eq!(project.read("mapping.yaml"), mapping);
}

/// `--fix` only prints `expected`, with what else may explain the failure, and the run passes with that line.
#[track_caller]
fn assert_advised(expected: &str, behaviour: impl FnMut(&mut Call) -> Response + Send + 'static) {
    let shop = Shop::start(behaviour);
    let report = shop.project.json("shelf --fix", 1);
    assert!(!report["fixes"].to_string().contains("replace"), "{report}");
    let text = report["resources"].to_string();
    assert!(
        text.contains(expected) && text.contains("limits the value"),
        "{report}"
    );
    crate::runtime::advice::live::follow(&shop.project, &report);
    shop.project.json("shelf", 0);
}

fn enveloped(call: &mut Call) -> Response {
    match call.usual() {
        (status @ (200 | 201), body) => (status, json!({"result": body})),
        other => other,
    }
}

fn missing_is_400(call: &mut Call) -> Response {
    match call.usual() {
        (404, _) => (
            400,
            json!({"errors": [format!("invalid handle at {}", call.path)]}),
        ),
        other => other,
    }
}

#[test]
fn an_undocumented_envelope() {
    assert_fixed("unwrap: result", enveloped);
}

#[test]
fn an_envelope_that_the_list_lacks() {
    assert_fixed("unwrap: result", |call| match call.usual() {
        (status @ (200 | 201), body @ Json::Object(_)) => (status, json!({"result": body})),
        other => other,
    });
}

#[test]
fn a_missing_object_that_is_a_400() {
    assert_fixed("{status: 400, body: invalid handle at}", missing_is_400);
}

#[test]
fn an_update_that_needs_the_whole_object() {
    assert_fixed("update: {body: echo}", |call| match call.method {
        "PATCH" if call.body.get("description").is_none() => {
            (422, json!({"message": "incomplete"}))
        }
        _ => call.usual(),
    });
}

#[test]
fn an_update_that_erases_what_it_lacks() {
    assert_fixed("update: {body: full}", |call| {
        if let ("PATCH", Some(object)) = (call.method, call.objects.get_mut(call.path)) {
            object["description"] = "".into();
        }
        call.usual()
    });
}

#[test]
fn a_create_only_argument() {
    assert_advised("name: {replace: true}", |call| {
        if let ("PATCH", Some(body)) = (call.method, call.body.as_object_mut()) {
            body.remove("name");
        }
        call.usual()
    });
}

#[test]
fn a_flag_that_responses_spell_differently() {
    assert_fixed("from: is_admin", |call| {
        let (status, mut body) = call.usual();
        if let Some(flag) = body.as_object_mut().and_then(|all| all.remove("admin")) {
            body["is_admin"] = flag;
        }
        (status, body)
    });
}

#[test]
fn a_value_that_is_never_returned() {
    assert_fixed("description: {read: never}", |call| {
        let (status, mut body) = call.usual();
        body.as_object_mut().map(|all| all.remove("description"));
        (status, body)
    });
}

#[test]
fn a_create_only_argument_that_responses_omit_while_it_is_unset() {
    assert_advised("admin: {replace: true}", |call| {
        if let ("PATCH", Some(body)) = (call.method, call.body.as_object_mut()) {
            body.remove("admin");
        }
        let (status, mut body) = call.usual();
        if body["admin"] == false {
            body.as_object_mut().map(|all| all.remove("admin"));
        }
        (status, body)
    });
}

#[test]
fn a_dropped_value_that_other_objects_have_is_not_called_unreturned() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        for object in call.objects.values_mut().chain([&mut body]) {
            if object["name"] == "example" {
                object["admin"] = true.into();
            } else {
                object.as_object_mut().map(|all| all.remove("admin"));
            }
        }
        (status, body)
    });
    let report = shop.project.json("shelf --fix", 0);
    let why = report["resources"]["shop_shelf"]["unverified"]["admin"].to_string();
    assert!(
        why.contains("although other objects have a value"),
        "{report}"
    );
    assert_eq!(shop.project.read("mapping.yaml"), None);
}

/// The report of a run without `--fix`, on a server that sets `flag` instead of deleting.
fn report_of_flagged_deletion(flag: &'static str) -> String {
    let shop = Shop::start(move |call| match call.objects.get_mut(call.path) {
        Some(object) if call.method == "DELETE" => {
            object[flag] = true.into();
            (204, Json::Null)
        }
        _ => match call.usual() {
            (status, Json::Array(all)) => (
                status,
                all.into_iter().filter(|one| one[flag] != true).collect(),
            ),
            other => other,
        },
    });
    shop.project.json("shelf", 1).to_string()
}

#[test]
fn a_deletion_marker_is_suggested_instead_of_empty_values() {
    let report = report_of_flagged_deletion("deleted");
    assert!(report.contains("soft_delete: deleted"), "{report}");
    assert!(!report.contains("gone: ["), "{report}");
}

#[test]
fn a_value_that_was_empty_before_the_delete_does_not_mean_gone() {
    let report = report_of_flagged_deletion("hidden");
    assert!(
        report.contains("after a deletion on the server"),
        "{report}"
    );
    assert!(!report.contains("gone: ["), "{report}");
}

#[test]
fn soft_deletion() {
    assert_fixed("soft_delete: deleted_at", |call| {
        match call.objects.get_mut(call.path) {
            Some(object) if call.method == "DELETE" => {
                object["deleted_at"] = "2001-01-01T00:00:00Z".into();
                (204, Json::Null)
            }
            _ => call.usual(),
        }
    });
}

#[test]
fn a_task_that_must_be_awaited() {
    assert_fixed("/tasks/{task_id}", |call| {
        if call.path.starts_with("/tasks/") {
            return (200, json!({"status": "succeeded"}));
        }
        match (call.usual(), call.method) {
            ((status, _), "PATCH" | "DELETE") if status < 300 => (202, json!({"task_id": 7})),
            ((201, object), _) => (202, json!({"task_id": 7, "id": object["id"]})),
            (other, _) => other,
        }
    });
}

#[test]
fn undocumented_pagination() {
    assert_fixed("pagination: {page: page}", |call| match call.usual() {
        (200, Json::Array(mut all)) => {
            all.sort_by_key(|one| one["id"].as_u64());
            let page = call
                .query
                .strip_prefix("page=")
                .map_or(1, |number| number.parse().expect("a number"));
            (
                200,
                all.into_iter()
                    .skip(2 * usize::saturating_sub(page, 1))
                    .take(2)
                    .collect(),
            )
        }
        other => other,
    });
}

#[test]
fn equal_entries_become_a_default_and_the_users_lines_stay() {
    let shop = Shop::start(missing_is_400);
    let own = "# Ours.\nresources:\n  van: /vans  # keep this\n";
    shop.project.write("mapping.yaml", own);
    assert_eq!(shop.project.json("--fix", 0)["passed"], 3);
    let mapping = shop.project.read("mapping.yaml").expect("a mapping");
    let added = mapping.strip_prefix(own).expect(&mapping);
    assert!(
        added.starts_with(
            "defaults:\n  gone: [404, {status: 400, body: invalid handle at}]  # live: 3 resources"
        ),
        "{mapping}"
    );
    assert_eq!(added.lines().count(), 2, "{mapping}");
    shop.assert_untouched();
}

#[test]
fn a_value_that_the_server_always_ignores_stays_a_failure() {
    let shop = Shop::start(|call| {
        call.body.as_object_mut().map(|all| all.remove("admin"));
        call.usual()
    });
    // The test's own sample may depend on another argument, so it is only reported.
    let report = shop.project.json("shelf --fix", 0);
    let why = &report["resources"]["shop_shelf"]["unverified"]["admin"];
    assert_eq!(why, "the server ignores the test's value", "{report}");
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_shelf: {update: {admin: true}}}",
    );
    let report = shop
        .project
        .json("shelf --fix --overrides overrides.yaml", 1);
    let problem = &report["resources"]["shop_shelf"]["steps"]["update"]["failed"][0];
    assert_eq!(
        (&problem["attribute"], &problem["fault"]),
        (&json!("admin"), &json!("gen")),
        "{report}"
    );
    assert_eq!(shop.project.read("mapping.yaml"), None);
    shop.assert_untouched();
}

#[test]
fn a_status_that_settles_later() {
    assert_fixed("wait: {field: status, done: [ready]", |call| {
        let (status, mut body) = call.usual();
        if body.get("id").is_some() {
            body["status"] = if call.method == "POST" {
                "creating"
            } else {
                "ready"
            }
            .into();
        }
        (status, body)
    });
}

#[test]
fn a_replacement_does_not_hide_an_update_that_always_fails() {
    let shop = Shop::start(|call| match call.method {
        "PATCH" => (422, json!({"message": "incomplete", "input": call.body})),
        _ => call.usual(),
    });
    let report = shop.project.json("shelf --fix", 1);
    assert!(
        !report["fixes"].to_string().contains("description"),
        "{report}"
    );
    shop.assert_untouched();
}

#[test]
fn a_flag_that_the_server_calls_immutable() {
    assert_fixed("admin: {replace: true}", |call| match call.method {
        "PATCH" if call.body.get("admin").is_some() => {
            (422, json!({"message": "admin is immutable"}))
        }
        _ => call.usual(),
    });
}

#[test]
fn a_deleted_object_that_is_read_as_an_empty_one() {
    let shop = Shop::start(|call| match (call.method, call.usual()) {
        ("GET", (404, _)) => (200, json!({"name": "", "description": ""})),
        (_, other) => other,
    });
    let fixes = shop.project.json("shelf --fix", 0)["fixes"].to_string();
    assert!(
        fixes.contains("gone: [404, {status: 200, body: {"),
        "{fixes}"
    );
    shop.assert_untouched();
}

#[test]
fn a_task_whose_envelope_has_a_status_of_its_own() {
    assert_fixed("field: task.status", |call| {
        if call.path.starts_with("/tasks/") {
            return (
                200,
                json!({"status": "OK", "task": {"id": 7, "status": "Success"}}),
            );
        }
        match (call.usual(), call.method) {
            ((status, _), "PATCH" | "DELETE") if status < 300 => (202, json!({"task_id": 7})),
            (other, _) => other,
        }
    });
}

#[test]
fn a_value_beside_its_label() {
    assert_fixed("from: description.value", |call| {
        let (status, mut body) = call.usual();
        let labelled = |object: &mut Json| {
            if let Some(text) = object["description"].as_str() {
                object["description"] = json!({"label": text.to_uppercase(), "value": text});
            }
        };
        match body.as_array_mut() {
            Some(all) => all.iter_mut().for_each(labelled),
            None => labelled(&mut body),
        }
        (status, body)
    });
}

#[test]
fn an_existing_singleton_in_an_envelope() {
    let shop = Shop::start(enveloped);
    let fixes = shop.project.json("settings --fix", 0)["fixes"].to_string();
    assert!(fixes.contains("unwrap: result"), "{fixes}");
    shop.assert_untouched();
}

#[test]
fn a_mapping_keeps_its_encoding() {
    let text = "\u{feff}resources:\r\n  shelf: /shelves\r\n";
    let shop = Shop::start(enveloped);
    let path = shop.project.folder.path().join("mapping.yaml");
    std::fs::write(
        &path,
        Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)),
    )
    .unwrap();
    shop.project.json("shelf --fix", 0);
    let bytes = std::fs::read(path).unwrap();
    let units = bytes.as_chunks().0.iter().copied().map(u16::from_le_bytes);
    let fixed = String::from_utf16(&Vec::from_iter(units)).unwrap();
    assert!(
        fixed.starts_with("\u{feff}") && fixed.contains("/shelves\r\n    unwrap: result"),
        "{fixed}"
    );
}

#[test]
fn a_boolean_that_null_clears_is_not_left_false() {
    let shop = Shop::start(|call| {
        let (status, mut body) = call.usual();
        if call.method == "POST" {
            body["admin"] = call.body["admin"].clone();
            let path = format!("{}/{}", call.path, body["id"]);
            call.objects.insert(path, body.clone());
        }
        (status, body)
    });
    // The test imports again when it changes a later argument.
    let properties = "admin: {type: boolean}\n        size: {type: integer}";
    let document = include_str!("shop.yaml").replace("admin: {type: boolean}", properties);
    shop.project.write("openapi.yaml", &document);
    let fixes = shop.project.json("shelf --fix", 0)["fixes"].to_string();
    assert!(fixes.contains("admin: {clear: send_null}"), "{fixes}");
}
