//! The cost of a type does not grow with the objects of others.

use super::printed;
use super::shop::{Call, Response, Shop};
use super::updates::vans;
use serde_json::{Value as Json, json};
use std::time::{Duration, Instant};

const PAGE: usize = 20;

fn parameter<'a>(call: &Call<'a>, name: &str) -> Option<&'a str> {
    call.query
        .split('&')
        .find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

/// A page of the shelves, the oldest first.
fn page(call: &Call, has_filters: bool) -> Response {
    let mut all = Vec::from_iter(
        call.objects
            .iter()
            .filter(|(path, _)| path.starts_with("/shelves/"))
            .map(|(_, one)| one),
    );
    all.sort_by_key(|one| one["name"] != "theirs");
    for name in ["name", "admin"].into_iter().filter(|_| has_filters) {
        all.retain(|one| {
            parameter(call, name)
                .is_none_or(|value| one[name].to_string().trim_matches('"') == value)
        });
    }
    let start = parameter(call, "offset").map_or(0, |offset| offset.parse().unwrap());
    let next = (start + PAGE < all.len()).then(|| format!("/shelves?offset={}", start + PAGE));
    (
        200,
        json!({"count": all.len(), "next": next, "results": Json::from_iter(all.into_iter().skip(start).take(PAGE).cloned())}),
    )
}

fn crowded(count: u64, has_filters: bool) -> Shop {
    let shop = Shop::start(move |call| match (call.method, call.path) {
        ("GET", "/shelves") => page(call, has_filters),
        _ => call.usual(),
    });
    shop.project.edit_document(|document| {
        let list = &mut document["paths"]["/shelves"]["get"];
        list["parameters"] = json!([("name", "string"), ("admin", "boolean"), ("offset", "integer")]
            .map(|(name, kind)| json!({"name": name, "in": "query", "schema": {"type": kind}})));
        let schema = &mut list["responses"]["200"]["content"]["application/json"]["schema"];
        let next = json!({"type": "string", "format": "uri", "nullable": true});
        *schema = json!({"type": "object", "properties": {"count": {"type": "integer"}, "next": next, "results": schema.take()}});
    });
    for id in 1000..1000 + count {
        shop.store().insert(
            format!("/shelves/{id}"),
            json!({"id": id, "name": "theirs", "description": "", "admin": false}),
        );
    }
    shop
}

/// The request lines of a run that passes.
fn requests(shop: &Shop) -> Vec<String> {
    let before = shop.objects();
    let report = shop.project.json("shelf", 0);
    assert_eq!(report["passed"], 1, "{report}");
    assert_eq!(shop.objects(), before);
    shop.api.take().into_iter().map(|(line, _)| line).collect()
}

#[test]
fn a_filter_takes_the_place_of_all_but_the_first_pages() {
    let [few, many] = [100, 600].map(|count| requests(&crowded(count, true)).len());
    assert_eq!(few, many);
}

#[test]
fn a_filter_that_the_server_ignores_proves_nothing() {
    let lines = requests(&crowded(100, false));
    assert!(
        lines.iter().any(|line| line.ends_with("offset=100")),
        "{lines:?}"
    );
}

#[test]
fn a_flag_that_one_object_of_a_long_list_has_is_not_set() {
    let shop = crowded(100, true);
    shop.store().get_mut("/shelves/1099").unwrap()["admin"] = true.into();
    shop.project.json("shelf", 0);
    assert!(
        shop.api
            .take()
            .iter()
            .all(|(_, body)| body["admin"] != true)
    );
}

#[test]
fn no_page_is_asked_for_after_the_last() {
    for count in [13, 38] {
        let lines = requests(&crowded(count, true));
        assert!(
            lines.iter().all(|line| !line.contains("page=")),
            "{lines:?}"
        );
    }
}

#[test]
fn a_create_that_gets_a_500_has_its_verdict_in_seconds() {
    let shop = vans("", &[], |call| match call.method {
        "POST" => (500, json!({"message": "internal"})),
        _ => call.usual(),
    });
    let started = Instant::now();
    let report = printed(&shop.project.output("van --fix --yes", 1));
    assert!(started.elapsed() < Duration::from_secs(20), "{report}");
}

#[test]
fn a_value_in_which_the_first_pages_all_differ_is_looked_for_on_every_page() {
    let shop = crowded(100, true);
    shop.project.edit_document(|document| {
        document["components"]["schemas"]["Shelf"]["properties"]["level"] =
            json!({"type": "integer"})
    });
    for id in 1000..1100 {
        shop.store().get_mut(&format!("/shelves/{id}")).unwrap()["level"] = (1100 - id).into();
    }
    assert_eq!(shop.project.json("shelf", 0)["passed"], 1);
    let mut creates = shop.api.take();
    creates.retain(|(line, _)| line == "POST /shelves");
    let levels = Vec::from_iter(
        creates
            .iter()
            .filter_map(|(_, body)| body["level"].as_u64()),
    );
    assert!(
        !levels.is_empty() && levels.iter().all(|level| *level > 100),
        "{levels:?}"
    );
}
