//! An object that may exist is deleted or reported, and one that is gone is not.

use super::shop::Shop;
use super::updates::vans;
use serde_json::{Value as Json, json};

/// A shop whose boxes have only a number, and are read in their list.
fn with_listed_boxes() -> String {
    let mut document: Json = serde_yaml::from_str(include_str!("shop.yaml")).unwrap();
    let schema = json!({"type": "object", "required": ["slot"], "properties": {"id": {"type": "integer", "readOnly": true}, "slot": {"type": "integer"}}});
    let content = |schema: &Json| json!({"description": "", "content": {"application/json": {"schema": schema}}});
    let boxes = &mut document["paths"]["/shelves/{shelf_id}/boxes"];
    boxes["post"] =
        json!({"requestBody": content(&schema), "responses": {"201": content(&schema)}});
    boxes["get"] =
        json!({"responses": {"200": content(&json!({"type": "array", "items": schema}))}});
    let item = document["paths"]["/shelves/{shelf_id}/boxes/{id}"]
        .as_object_mut()
        .unwrap();
    item.retain(|method, _| method != "get" && method != "patch");
    document.to_string()
}

#[test]
fn a_child_whose_create_returns_its_parent_is_recognised() {
    let shop = Shop::start(
        |call| match (call.usual(), call.path.strip_suffix("/boxes")) {
            ((201, _), Some(parent)) => (201, call.objects[parent].clone()),
            (response, _) => response,
        },
    );
    shop.project.write("openapi.yaml", &with_listed_boxes());
    shop.project.command("box --yes").output().unwrap();
    let writes = shop.writes();
    assert!(
        writes
            .iter()
            .any(|line| line.starts_with("DELETE") && line.contains("/boxes/")),
        "{writes:?}"
    );
    shop.assert_untouched();
}

#[test]
fn a_child_that_only_a_searched_list_shows_is_deleted_by_its_own_id() {
    let shop = Shop::start(|call| {
        let shelf = call.path.split("/boxes").next().unwrap();
        match call.method {
            _ if call.path.contains("/boxes") && !call.objects.contains_key(shelf) => {
                (404, Json::Null)
            }
            "DELETE" if call.objects.remove(call.path).is_some() => (204, Json::Null),
            "POST" if call.path.ends_with("/boxes") => (call.usual().0, Json::Null),
            _ => {
                call.path = call.path.trim_end_matches("/browse");
                call.usual()
            }
        }
    });
    shop.project.edit_document(|document| {
        let mut list = document["paths"]["/shelves/{shelf_id}/boxes"].clone();
        list.as_object_mut().unwrap().remove("post");
        list["get"] = json!({"responses": {"200": {"description": ""}}});
        document["paths"]["/shelves/{shelf_id}/boxes/browse"] = list;
    });
    shop.project.write("mapping.yaml", "version: 7\n");
    let report = shop.project.json("box --fix", 0);
    assert!(report["fixes"].to_string().contains("find"), "{report}");
    // The list's path also fits that of a box, and its response shows one.
    let writes = shop.writes();
    assert!(
        !writes.iter().any(|line| line.contains("browse")),
        "{writes:?}"
    );
    shop.assert_untouched();
}

#[test]
fn a_nameless_object_that_a_rejected_create_leaves_is_deleted() {
    let shop = Shop::start(|call| match call.usual() {
        (201, _) => (400, json!({"message": "the second step failed"})),
        response => response,
    });
    shop.project.write(
        "openapi.yaml",
        &include_str!("shop.yaml")
            .replace("[name]", "[motto]")
            .replace("name: {type", "motto: {type"),
    );
    shop.project.json("shelf", 1);
    assert!(!shop.writes().is_empty());
    shop.assert_untouched();
}

#[test]
fn a_name_that_a_rejected_create_has_taken_is_reported() {
    let shop = Shop::start(|call| {
        if call.method != "POST" {
            return call.usual();
        }
        if call
            .objects
            .values()
            .any(|van| van["name"] == call.body["name"])
        {
            return (409, json!({"message": "the name is taken"}));
        }
        call.usual();
        (400, json!({"message": "the second step failed"}))
    });
    assert_ne!(shop.project.json("van", 1)["leftovers"], json!([]));
}

#[test]
fn the_copy_that_a_rename_makes_is_deleted() {
    let shop = Shop::start(|call| {
        if call.method == "PATCH"
            && call.body["name"].is_string()
            && call.body["name"] != call.objects[call.path]["name"]
        {
            call.method = "POST";
            call.path = "/shelves";
        }
        call.usual()
    });
    assert_eq!(shop.project.json("shelf", 1)["leftovers"], json!([]));
    shop.assert_untouched();
}

#[test]
fn an_object_that_goes_with_its_target_is_not_reported() {
    let shop = vans("shelf_id: {type: integer}", &["shelf_id"], |call| {
        if call.method == "DELETE" {
            let Some(id) = call.path.strip_prefix("/shelves/") else {
                return (400, json!({"message": "in use"}));
            };
            let id: u64 = id.parse().unwrap();
            call.objects.retain(|_, van| van["shelf_id"] != id);
        }
        call.usual()
    });
    assert_eq!(shop.project.json("van", 1)["leftovers"], json!([]));
    shop.assert_untouched();
}

#[test]
fn an_object_that_goes_despite_an_error_is_not_reported() {
    let shop = Shop::start(|call| match call.usual() {
        (204 | 404, _) => (418, json!({"message": "oops"})),
        response => response,
    });
    assert_eq!(shop.project.json("shelf", 1)["leftovers"], json!([]));
    shop.assert_untouched();
}

#[test]
fn a_listed_object_without_a_marker_is_reported_after_a_kill() {
    let mut document: Json = with_listed_boxes().parse().unwrap();
    let paths = &mut document["paths"];
    paths["/bins"] = paths["/shelves/{shelf_id}/boxes"].clone();
    paths["/bins"]["parameters"] = json!([]);
    paths["/bins/{id}"] = paths["/shelves/{shelf_id}/boxes/{id}"].clone();
    paths["/bins/{id}"]["parameters"]
        .as_array_mut()
        .unwrap()
        .remove(0);
    let (shop, mut child, release) = Shop::held(&document.to_string(), "bin", |call| {
        call.method == "GET" && call.objects.len() > 3
    });
    child.kill().and_then(|()| child.wait()).unwrap();
    drop(release);
    assert_eq!(
        shop.project.json("--cleanup", 1)["leftovers"][0]["path"],
        "/bins"
    );
}

#[test]
fn a_failed_request_shows_its_query_without_secrets() {
    let shop = Shop::start(|_| (400, json!({"message": "no"})));
    let mapping = "version: 4\nresources: {van: {create: {call: POST /vans, query: {mode: fast, password: 'two words'}}}}";
    shop.project.write("mapping.yaml", mapping);
    let report = shop.project.json("van", 1).to_string();
    assert!(
        report.contains("POST /vans?mode=fast&password=(sensitive)") && !report.contains("words"),
        "{report}"
    );
}
