//! A list that is documented as an array or a page can be read, whichever the server returns.

use super::api::{content, document};
use super::attach;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};

const MAPPING: &str = "version: 7\nresources: {widget: {at: /widgets, list: GET /widgets}}\n";

/// `variants` picks the array (0) and the page (1) in the document's order.
fn listing(parameters: &[&str], variants: [usize; 2]) -> Json {
    let mut document = document("put", json!({}));
    let list = &mut document["paths"]["/widgets"]["get"];
    let array = list["responses"]["200"]["content"]["application/json"]["schema"].take();
    let page = json!({"type": "object", "required": ["items"], "properties":
        {"items": array, "total": {"type": "integer"}}});
    let both = [array, page];
    list["responses"]["200"] = content(&json!({"anyOf": variants.map(|one| &both[one])}));
    let parameter =
        |name| json!({"name": name, "in": "query", "schema": {"type": "integer", "minimum": 1}});
    list["parameters"] = parameters.iter().map(parameter).collect();
    document
}

#[tokio::test]
async fn the_elements_are_found_in_either_shape() {
    let paged: &[&str] = &["page", "size"];
    for (parameters, returns_pages) in [(paged, true), (paged, false), (&[], false)] {
        for variants in [[0, 1], [1, 0]] {
            let server = FakeApi::scripted_with((), move |_, _: &str, _: &Json| {
                let all = json!([{"id": "w1", "name": "tea"}]);
                (
                    200,
                    if returns_pages {
                        json!({"items": all, "total": 1})
                    } else {
                        all
                    },
                )
            });
            let mut core = attach(&listing(parameters, variants), MAPPING, &server.url).await;
            let found = core
                .read_data_source("acme_widgets", json!({}))
                .await
                .unwrap();
            assert_eq!(found["widgets"], json!([{"id": "w1", "name": "tea"}]));
        }
    }
}
