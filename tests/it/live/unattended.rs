//! A run sends no action, no other write beside one that works, and nothing that `--dry-run` has not printed.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{entry, shop};
use serde_json::{Value as Json, json};

const ROLLOUT: &str = "POST /vans/configure";

/// Documents a `POST` whose body has the van's id and these strings.
fn add_post(shop: &Shop, path: &str, strings: &[&str], status: &str) {
    let mut schema =
        json!({"type": "object", "required": ["id"], "properties": {"id": {"type": "integer"}}});
    for name in strings {
        schema["properties"][*name] = json!({"type": "string"});
    }
    shop.project.edit_document(|document| {
        document["paths"][path]["post"] = json!({
            "requestBody": {"content": {"application/json": {"schema": schema}}},
            "responses": {status: {"description": "Accepted."}},
        });
    });
}

/// Only `POST /vans/edit` updates a van.
fn without_patch(call: &mut Call) -> Response {
    match (call.method, call.path) {
        ("PATCH", _) => (405, json!({"message": "not allowed"})),
        (_, "/vans/configure") => (202, Json::Null),
        (_, "/vans/edit") => {
            let Some(van) = call.objects.get_mut(&format!("/vans/{}", call.body["id"])) else {
                return (404, Json::Null);
            };
            for (name, value) in call.body.as_object().unwrap() {
                van[name] = value.clone();
            }
            (200, van.clone())
        }
        _ => call.usual(),
    }
}

fn announced(shop: &Shop, words: &str) -> Vec<String> {
    let dry_run = shop.project.json(&format!("{words} --dry-run"), 0);
    assert!(shop.api.take().is_empty());
    let mut calls = Vec::new();
    for resource in dry_run["resources"].as_object().unwrap().values() {
        for key in ["operations", "alternatives"] {
            calls.extend(serde_json::from_value::<Vec<String>>(resource[key].clone()).unwrap());
        }
    }
    calls
}

/// Runs the test, and returns its writes after checking that the dry run has each.
fn announced_writes(shop: &Shop, words: &str) -> Vec<String> {
    let shape = |call: &str| {
        let is_key = |segment: &str| segment.starts_with('{') || segment.parse::<u64>().is_ok();
        Vec::from_iter(
            call.split('/')
                .map(|segment| if is_key(segment) { "*" } else { segment }),
        )
        .join("/")
    };
    let calls = announced(shop, words);
    shop.project
        .command(&format!("{words} --yes"))
        .output()
        .unwrap();
    let writes = shop.writes();
    assert!(!writes.is_empty());
    for write in &writes {
        assert!(
            calls.iter().any(|call| shape(call) == shape(write)),
            "{write} is not in {calls:?}"
        );
    }
    writes
}

#[test]
fn a_dry_run_needs_no_consent_and_writes_no_file() {
    let shop = shop("", true, |call| call.usual());
    let text = printed(&shop.project.output("van --fix --record --dry-run", 0));
    for part in [
        "Nothing was sent",
        "\nshop_van\n  POST /vans\n",
        " /vans/{id}  (alternative)\n",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert!(shop.api.take().is_empty());
    assert_eq!(
        std::fs::read_dir(shop.project.folder.path())
            .unwrap()
            .count(),
        1
    );
}

#[test]
fn a_dry_run_has_the_writes_of_references_and_undocumented_operations() {
    let shop = super::updates::vans("shelf_id: {type: integer}", &["shelf_id"], |call| {
        call.usual()
    });
    let mapping = "resources: {van: {update: {call: 'PUT /vans/{id}', undocumented: true}}}";
    shop.project.write("mapping.yaml", mapping);
    let writes = announced_writes(&shop, "van --quick");
    for start in ["POST /shelves", "PUT /vans/"] {
        assert!(
            writes.iter().any(|write| write.starts_with(start)),
            "{writes:?}"
        );
    }
}

#[test]
fn no_other_update_is_sent_beside_one_that_works() {
    let shop = Shop::start(|call| call.usual());
    add_post(&shop, "/vans/configure", &["description"], "200");
    let writes = announced_writes(&shop, "van --quick --fix");
    assert!(writes.iter().all(|write| write != ROLLOUT), "{writes:?}");
}

#[test]
fn a_failed_update_is_replaced_by_another_and_never_by_an_action() {
    let shop = Shop::start(without_patch);
    add_post(&shop, "/vans/configure", &["commit"], "200");
    add_post(&shop, "/vans/edit", &["name", "description"], "200");
    let writes = announced_writes(&shop, "van --quick --fix");
    assert!(writes.iter().all(|write| write != ROLLOUT), "{writes:?}");
    let van = entry(&shop, "van");
    assert!(
        van["update"].to_string().contains("POST /vans/edit"),
        "{van}"
    );
}

#[test]
fn an_action_takes_no_argument_or_starts_a_job_or_is_stated() {
    let stated = "actions: {roll_out: {call: POST /vans/configure}}";
    for (strings, status, mapping, is_tried) in [
        (&["description", "commit"][..], "200", "", true),
        (&["description"][..], "202", "", true),
        (&["description", "commit"][..], "202", "", false),
        (&["commit"][..], "200", "", false),
        (&["description"][..], "200", stated, false),
    ] {
        let shop = Shop::start(without_patch);
        add_post(&shop, "/vans/configure", strings, status);
        shop.project
            .write("mapping.yaml", &format!("version: 5\n{mapping}"));
        let calls = announced(&shop, "van --fix");
        assert_eq!(
            calls.iter().any(|call| call == ROLLOUT),
            is_tried,
            "{strings:?} {status}: {calls:?}"
        );
    }
}

#[test]
fn a_bulk_write_is_neither_announced_nor_tried_when_the_single_one_fails() {
    let shop = Shop::start(without_patch);
    shop.project.edit_document(|document| {
        let schema = json!({"type": "array", "items": {"type": "object", "properties": {
            "id": {"type": "integer"}, "description": {"type": "string"},
        }}});
        for method in ["put", "patch", "delete"] {
            document["paths"]["/shelves"][method] = json!({
                "requestBody": {"content": {"application/json": {"schema": schema}}},
                "responses": {"204": {"description": "Done."}},
            });
        }
    });
    let mut calls = announced(&shop, "shelf --fix");
    calls.retain(|call| call.ends_with(" /shelves"));
    assert_eq!(calls, ["POST /shelves", "GET /shelves"]);
    announced_writes(&shop, "shelf --quick --fix");
}

#[test]
fn a_delete_that_starts_a_job_with_options_or_is_a_stated_action_is_not_tried() {
    let stated = "actions: {wipe: {call: POST /vans/erase}}";
    for (strings, status, mapping, is_tried) in [
        (&["passes"][..], "200", "", true),
        (&[][..], "202", "", true),
        (&["passes"][..], "202", "", false),
        (&[][..], "200", stated, false),
    ] {
        let shop = Shop::start(|call| call.usual());
        add_post(&shop, "/vans/erase", strings, status);
        shop.project
            .write("mapping.yaml", &format!("version: 5\n{mapping}"));
        let calls = announced(&shop, "van --fix");
        assert_eq!(
            calls.iter().any(|call| call == "POST /vans/erase"),
            is_tried,
            "{strings:?} {status}: {calls:?}"
        );
    }
}

#[test]
fn a_put_does_not_replace_a_create_whose_id_begins_like_a_read() {
    let shop = shop("", true, |call| call.usual());
    shop.project.edit_document(|document| {
        document["paths"]["/vans"]["post"]["operationId"] = "load_carriers_vans_create".into();
    });
    assert_eq!(announced(&shop, "van --fix")[0], "POST /vans");
}
