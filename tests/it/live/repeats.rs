//! A read is not repeated where that proves nothing.

use super::shop::Shop;
use super::updates::vans;
use serde_json::{Value as Json, json};

const MOTTO: &str = "motto: {type: string}";

#[test]
fn a_steady_server_gets_few_repeated_reads_and_a_read_before_each_write() {
    let shop = vans(MOTTO, &[], |call| call.usual());
    assert_eq!(shop.project.json("van --explore", 0)["passed"], 1);
    let lines = Vec::from_iter(shop.api.take().into_iter().map(|(line, _)| line));
    let repeats = lines
        .windows(2)
        .filter(|requests| requests[0].starts_with("GET") && requests[0] == requests[1]);
    assert!(repeats.count() * 6 < lines.len(), "{lines:#?}");
    for pair in lines.windows(2) {
        if let Some(("PATCH" | "DELETE", path)) = pair[1].split_once(' ') {
            assert_eq!(pair[0], format!("GET {path}"), "{lines:#?}");
        }
    }
}

#[test]
fn the_read_after_the_last_update_also_serves_the_destroy() {
    let shop = vans(MOTTO, &[], |call| call.usual());
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
    let lines = Vec::from_iter(shop.api.take().into_iter().map(|(line, _)| line));
    let methods = lines.iter().filter_map(|line| line.split(' ').next());
    let methods = Vec::from_iter(methods).join(" ");
    assert!(methods.contains("PATCH GET DELETE"), "{lines:#?}");
}

#[test]
fn the_way_back_to_the_old_name_is_its_drift() {
    let shop = vans(MOTTO, &[], |call| call.usual());
    let van = shop.project.json("van", 0)["resources"]["shop_van"].take();
    assert_eq!(van["arguments"]["name"]["drift"], "proven", "{van}");
    let mut renames = shop.api.take();
    renames
        .retain(|(line, body)| line.starts_with("PATCH") && *body == json!({"name": body["name"]}));
    assert_eq!(renames.len(), 2, "{renames:#?}");
}

/// The request lines for a van on a shelf, with ids that are `padding` and a number.
fn requests_with_ids(padding: &'static str) -> Vec<String> {
    let id = "id: {type: string, readOnly: true}, shelf_id: {type: string}";
    let shop = vans(id, &["shelf_id"], move |call| {
        call.path = call.path.replace(padding, "").leak();
        let (status, mut body) = call.usual();
        if let Some(id) = body.get_mut("id") {
            *id = format!("{padding}{id}").into();
        }
        (status, body)
    });
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["properties"]["id"]["type"] = "string".into();
        for path in ["/vans/{id}", "/shelves/{id}"] {
            document["paths"][path]["parameters"][0]["schema"]["type"] = "string".into();
        }
    });
    assert_eq!(shop.project.json("van", 0)["passed"], 1);
    shop.assert_untouched();
    shop.api.take().into_iter().map(|(line, _)| line).collect()
}

#[test]
fn only_an_id_that_no_other_object_gets_needs_no_read_directly_before_a_write() {
    let unread_writes = |lines: Vec<String>| {
        let is_unread = |pair: &&[String]| match pair[1].split_once(' ') {
            Some(("PATCH" | "DELETE", path)) => pair[0] != format!("GET {path}"),
            _ => false,
        };
        lines.windows(2).filter(is_unread).count()
    };
    assert_eq!(unread_writes(requests_with_ids("k7x")), 0);
    assert!(unread_writes(requests_with_ids("0b9f6c1e-5a1d-4c7e-9f10-8d2e4a6b7")) > 0);
}

#[test]
fn a_value_that_only_the_first_read_shows_is_not_proven() {
    let shop = vans(MOTTO, &[], |call| {
        let response = call.usual();
        if call.method == "GET"
            && let Some(van) = call.objects.get_mut(call.path)
        {
            van["motto"] = Json::Null;
        }
        response
    });
    let output = shop
        .project
        .command("van --yes --format json")
        .output()
        .unwrap();
    let report: Json = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["failed"], 1, "{report}");
}

#[test]
fn a_list_that_is_compared_with_a_read_comes_before_that_read() {
    let shop = Shop::start(|call| call.usual());
    super::refresh::assert_suggested(&shop);
    let lines = Vec::from_iter(shop.api.take().into_iter().map(|(line, _)| line));
    let early_lists = lines.windows(3).filter(|requests| {
        let path = requests[0].strip_prefix("PATCH ").unwrap_or_default();
        requests[1] == "GET /shelves" && requests[2] == format!("GET {path}")
    });
    // For `description`, `admin` and the name.
    assert!(early_lists.count() >= 3, "{lines:#?}");
}

#[test]
fn a_list_that_is_stale_only_before_the_read_is_requested_again() {
    let mut before_write = None;
    let shop = Shop::start(move |call| {
        let stale = before_write.take().filter(|_| call.path == "/shelves");
        if call.method == "PATCH" {
            let shelves = call.objects.values().filter(|shelf| !shelf["id"].is_null());
            before_write = Some(Json::from_iter(shelves.cloned()));
        }
        match stale {
            Some(list) if call.method == "GET" => (200, list),
            _ => call.usual(),
        }
    });
    super::refresh::assert_suggested(&shop);
}

#[test]
fn the_link_to_a_referenced_status_is_not_polled_as_a_task() {
    let shop = vans("status_id: {type: integer}", &["status_id"], |call| {
        if call.body["status_id"].is_number() {
            call.body["status"] = json!({"url": format!("/statuses/{}", call.body["status_id"])});
        }
        call.usual()
    });
    let overrides = "rules: [{match: 'van:status_id', values: [1, 2]}]";
    assert_eq!(shop.project.overridden("van", overrides, 0)["passed"], 1);
    let lines = Vec::from_iter(shop.api.take().into_iter().map(|(line, _)| line));
    assert!(
        !lines.iter().any(|line| line.contains("/statuses")),
        "{lines:#?}"
    );
}
