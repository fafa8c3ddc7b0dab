//! A pass holds for the object as users have it: with several arguments, imported, with children, and without a name.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::{entry, vans};
use serde_json::{Value as Json, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

fn is_write(call: &Call) -> bool {
    ["POST", "PATCH", "PUT"].contains(&call.method)
}

fn failed_run(shop: &Shop, words: &str) -> String {
    printed(&shop.project.output(&format!("{words} --yes"), 1))
}

#[test]
fn arguments_that_fail_only_together_are_named() {
    let shop = vans(
        "height: {type: integer}, model: {type: string, enum: [tall, flat]}",
        &[],
        |call| {
            let (status, mut van) = call.usual();
            if is_write(call) && van["model"].is_string() && van["height"].is_number() {
                van["height"] = 55.into();
                call.objects
                    .insert(format!("/vans/{}", van["id"]), van.clone());
            }
            (status, van)
        },
    );
    shop.project.write(
        "mapping.yaml",
        "rules: [{match: 'van:{height,model}', clear: send_null}]",
    );
    let report = failed_run(&shop, "van");
    assert!(
        report.contains("`height` conflicts with") && report.contains("`model`"),
        "{report}"
    );
    shop.assert_untouched();
}

#[test]
fn an_update_that_needs_a_value_of_the_create_fails_after_an_import() {
    let shop = vans("", &[], |call| {
        if call.method == "PATCH" && call.query != "ticket=c7" {
            return (400, json!({"message": "bad request"}));
        }
        let (status, mut van) = call.usual();
        if call.method == "POST" {
            van["ticket"] = "c7".into();
        }
        (status, van)
    });
    shop.project.edit_document(|document| {
        let mut created = document["components"]["schemas"]["Van"].clone();
        created["properties"]["ticket"] = json!({"type": "string", "readOnly": true});
        document["paths"]["/vans"]["post"]["responses"]["201"] =
            json!({"description": "New.", "content": {"application/json": {"schema": created}}});
        document["paths"]["/vans/{id}"]["patch"]["parameters"] =
            json!([{"name": "ticket", "in": "query", "schema": {"type": "string"}}]);
    });
    shop.project.write(
        "mapping.yaml",
        "resources: {van: {update: {call: 'PATCH /vans/{id}', query: {ticket: '{ticket}'}}}}",
    );
    let report = failed_run(&shop, "van");
    assert!(
        report.contains("after an import, the update fails"),
        "{report}"
    );
    shop.assert_untouched();
}

fn has_boxes(call: &Call) -> bool {
    let below = format!("{}/boxes/", call.path);
    call.objects.keys().any(|path| path.starts_with(&below))
}

#[test]
fn a_parent_must_take_an_update_while_it_has_a_child() {
    let shop = Shop::start(|call| match call.method == "PATCH" && has_boxes(call) {
        true => (400, json!({"message": "boxes are in the way"})),
        false => call.usual(),
    });
    let report = failed_run(&shop, "box");
    assert!(
        report
            .contains("with-children: its `shop_shelf` cannot be updated while it has this object"),
        "{report}"
    );
    shop.assert_untouched();
}

#[test]
fn an_update_of_the_parent_must_keep_the_child() {
    let shop = Shop::start(|call| {
        let below = format!("{}/boxes/", call.path);
        call.objects
            .retain(|path, _| call.method != "PATCH" || !path.starts_with(&below));
        call.usual()
    });
    let report = failed_run(&shop, "box");
    assert!(
        report.contains("after an update of its `shop_shelf`, the plan creates the object"),
        "{report}"
    );
    shop.assert_untouched();
}

fn lacks_shelf(call: &Call) -> bool {
    let shelf = call.path.split_once("/boxes");
    shelf.is_some_and(|(shelf, _)| !call.objects.contains_key(shelf))
}

#[test]
fn a_child_must_notice_that_it_has_gone_with_its_parent() {
    let shop = Shop::start(|call| match lacks_shelf(call) {
        true => (400, json!({"message": "the shelf is invalid"})),
        false => call.usual(),
    });
    let report = failed_run(&shop, "box");
    assert!(
        report.contains("with-children: after a destroy of its `shop_shelf`"),
        "{report}"
    );
    shop.assert_untouched();
}

fn document_conflict(shop: &Shop) {
    shop.project.edit_document(|document| {
        document["paths"]["/shelves/{id}"]["delete"]["responses"]["409"] =
            json!({"description": "It has boxes."})
    });
}

#[test]
fn a_server_may_refuse_to_delete_a_parent() {
    let refusals = Arc::new(AtomicUsize::new(0));
    let count = refusals.clone();
    let shop = Shop::start(move |call| {
        if call.method != "DELETE" || !has_boxes(call) {
            return call.usual();
        }
        count.fetch_add(1, Ordering::Relaxed);
        (409, json!({"message": "it has boxes"}))
    });
    document_conflict(&shop);
    assert_eq!(shop.project.json("box", 0)["passed"], 1);
    assert_eq!(refusals.load(Ordering::Relaxed), 1);
    shop.assert_untouched();
}

#[test]
fn no_child_stays_below_a_deleted_parent() {
    for is_only_marked in [false, true] {
        let shop = Shop::start(move |call| {
            let shelf = call.path.split("/boxes").next().unwrap_or_default();
            let is_deleted = call
                .objects
                .get(shelf)
                .is_none_or(|one| one["deleted"] == true);
            match (call.method, shelf == call.path) {
                (_, false) if is_deleted => (404, json!({"message": "no such shelf"})),
                ("DELETE", true) if is_only_marked => {
                    (call.method, call.body) = ("PATCH", json!({"deleted": true}));
                    call.usual()
                }
                ("DELETE", true) if call.objects.remove(shelf).is_some() => (204, Json::Null),
                _ => call.usual(),
            }
        });
        if is_only_marked {
            document_conflict(&shop);
        }
        let output = shop.project.command("box --yes").output().unwrap();
        let objects = shop.objects();
        assert!(
            objects.keys().all(|path| !path.contains("/boxes")),
            "{}",
            printed(&output)
        );
        assert!(
            printed(&output).contains("1 passed"),
            "{}",
            printed(&output)
        );
    }
}

#[test]
fn a_referenced_object_is_destroyed_while_it_is_in_use() {
    for (is_broken, code) in [(false, 0), (true, 1)] {
        let shop = vans("shelf_id: {type: integer}", &["shelf_id"], move |call| {
            let shelf = call
                .objects
                .get(call.path)
                .map(|van| &van["shelf_id"])
                .filter(|id| !id.is_null());
            let is_orphan =
                shelf.is_some_and(|id| !call.objects.contains_key(&format!("/shelves/{id}")));
            if !is_orphan {
                return call.usual();
            }
            call.objects.remove(call.path);
            match is_broken {
                true => (400, json!({"message": "the shelf is invalid"})),
                false => call.usual(),
            }
        });
        let report = shop.project.json("van", code).to_string();
        assert_eq!(
            report.contains("after a destroy of its `shop_shelf`"),
            is_broken,
            "{report}"
        );
        shop.assert_untouched();
    }
}

#[test]
fn an_optional_name_that_cannot_be_removed_is_left_to_the_server() {
    let shop = Shop::start(|call| -> Response {
        if call.body["name"] == "" {
            return (422, json!({"message": "name must not be empty"}));
        }
        if let Some(body) = call.body.as_object_mut() {
            body.retain(|name, value| name == "description" || !value.is_null());
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["required"] = json!([])
    });
    shop.project
        .write("mapping.yaml", "defaults: {server_defaults: never}\n");
    let report = shop.project.json("van", 1);
    assert!(
        report["resources"]["shop_van"]["arguments"]["name"]["remove"]["failed"].is_string(),
        "{report}"
    );
    let report = shop.project.json("van --fix", 0);
    assert_eq!(
        entry(&shop, "van")["attributes"]["name"],
        json!({"default": "server"}),
        "{report}"
    );
}

#[test]
fn a_link_that_both_types_list_is_left_to_one() {
    let ids = json!({"type": "array", "items": {"type": "integer"}});
    let shop = vans(&format!("shelf_ids: {ids}"), &[], |call| {
        let (status, object) = call.usual();
        let (own, other, prefix) = match call.path.starts_with("/vans") {
            true => ("shelf_ids", "van_ids", "/shelves/"),
            false => ("van_ids", "shelf_ids", "/vans/"),
        };
        for (path, target) in call.objects.iter_mut() {
            if path.starts_with(prefix) && call.body.get(own).is_some() {
                let is_linked = object[own]
                    .as_array()
                    .is_some_and(|all| all.contains(&target["id"]));
                target[other] = Json::from_iter(is_linked.then(|| object["id"].clone()));
            }
        }
        (status, object)
    });
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["properties"]["van_ids"] = ids
    });
    let report = failed_run(&shop, "van shelf");
    let lines = ["shelf_ids", "van_ids"]
        .map(|name| report.contains(&format!("{name}: {{computed: true}}")));
    assert!(lines[0] != lines[1], "{report}");
}

#[test]
fn fix_writes_the_clear_that_the_provider_has_found_for_a_free_form_object() {
    let shop = vans("extras: {type: object}", &[], |call| {
        match call.body.get("extras") {
            Some(Json::Null) => (400, json!({"extras": ["This field may not be null."]})),
            _ => call.usual(),
        }
    });
    shop.project.overridden(
        "van --fix",
        "rules: [{match: 'van:extras', values: [{a: 1}, {a: 2}]}]",
        0,
    );
    shop.api.take();
    let report = shop.project.json("van --overrides overrides.yaml", 0);
    let mut bodies = shop.api.take().into_iter().map(|(_, body)| body);
    assert!(
        bodies.all(|body| body.get("extras") != Some(&Json::Null)),
        "{report}"
    );
}

#[test]
fn fix_writes_the_kept_by_that_reads_have_shown() {
    for (server, way) in [
        ("keeps an omitted secret", json!("omission")),
        ("ignores the mask", json!("mask")),
        ("stores the mask", Json::Null),
        ("takes the mask for no secret", Json::Null),
    ] {
        let shop = vans(
            "password: {type: string, format: password}",
            &[],
            move |call| {
                if call.method == "PUT" && server != "keeps an omitted secret" {
                    let stored = call
                        .objects
                        .get(call.path)
                        .map(|van| van["password"].clone());
                    call.body["password"] = match (server, call.body["password"].take()) {
                        ("ignores the mask", sent) if sent == "********" => {
                            stored.unwrap_or_default()
                        }
                        ("takes the mask for no secret", sent) if sent == "********" => Json::Null,
                        (_, sent) => sent,
                    };
                }
                let (status, mut van) = call.usual();
                if van["password"]
                    .as_str()
                    .is_some_and(|text| !text.is_empty())
                {
                    van["password"] = "********".into();
                }
                (status, van)
            },
        );
        shop.project.edit_document(|document| {
            let item = document["paths"]["/vans/{id}"].as_object_mut().unwrap();
            let update = item.remove("patch").unwrap();
            item.insert("put".to_owned(), update);
        });
        shop.project.write(
            "overrides.yaml",
            "rules: [{match: 'van:password', values: [first-long-word, second-long-word]}]",
        );
        let output = shop
            .project
            .command("van --fix --yes --overrides overrides.yaml")
            .output()
            .unwrap();
        let van = entry(&shop, "van");
        assert_eq!(
            van["attributes"]["password"]["kept_by"],
            way,
            "{server}: {}",
            printed(&output)
        );
        shop.assert_untouched();
    }
}

#[test]
fn a_second_object_gets_other_values_if_the_first_has_taken_its_own() {
    let shop = vans(
        "bay: {type: integer}, status: {type: string, enum: [parked, away]}",
        &["bay"],
        |call| {
            let mut others = call.objects.iter().filter(|(path, _)| *path != call.path);
            if call.body["bay"].is_number() && others.any(|(_, van)| van["bay"] == call.body["bay"])
            {
                return (400, json!({"message": "it is occupied"}));
            }
            match (call.method, call.body.get("status")) {
                ("POST", None) => call.body["status"] = "parked".into(),
                (_, Some(status)) if *status != "parked" && *status != "away" => {
                    return (400, json!({"status": ["Give one of the choices."]}));
                }
                _ => {}
            }
            call.usual()
        },
    );
    let report = shop.project.overridden(
        "van --fix",
        "rules: [{match: 'van:bay', values: [1, 2]}]",
        0,
    );
    assert_eq!(
        entry(&shop, "van")["attributes"]["status"]["default"],
        "parked",
        "{report}"
    );
}

#[test]
fn a_dry_run_asks_for_what_the_run_will_want_and_no_more() {
    let shop = vans(
        "owner_type: {type: string}, owner_id: {type: integer}, colour: {type: string}",
        &[],
        |call| call.usual(),
    );
    let dry_run = |overrides: &str| {
        shop.project.write("overrides.yaml", overrides);
        printed(
            &shop
                .project
                .output("--overrides overrides.yaml --dry-run", 0),
        )
    };
    let text = dry_run("resources: {shop_van: {create: {colour: red}, update: {colour: blue}}}");
    assert!(
        text.contains("\"van:owner_id\", typed_by: owner_type, targets:"),
        "{text}"
    );
    assert!(
        text.contains("\"van:colour\", accept: {remove: REASON}")
            && !text.contains("van:owner_type"),
        "{text}"
    );
    let report = printed(
        &shop
            .project
            .output("van --overrides overrides.yaml --yes", 0),
    );
    assert!(
        report.contains("\"van:owner_id\", typed_by: owner_type, targets:")
            && !report.contains("van:owner_type"),
        "{report}"
    );
    let text = dry_run("resources: {shop_van: {skip: needs a licence}}");
    assert!(
        text.contains("needs a licence") && !text.contains("Add to the overrides"),
        "{text}"
    );
}
