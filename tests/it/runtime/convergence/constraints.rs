//! Requests obey a document's `maxProperties`, and its properties that exclude each other.

use super::api::{api, document};
use serde_json::{Value as Json, json};

#[tokio::test]
async fn an_update_has_no_more_properties_than_the_document_allows() {
    let text = json!({"type": "string"});
    for (method, limit, requests) in [
        ("patch", 1, 3),
        ("put", 1, 3),
        ("patch", 2, 2),
        ("patch", 3, 1),
    ] {
        let mut document = document(method, json!({"colour": text, "note": text}));
        let schema = &mut document["paths"]["/widgets/{id}"][method]["requestBody"]["content"]["application/json"]
            ["schema"];
        (schema["maxProperties"], schema["required"]) = (json!(limit), json!([]));
        let mut api = api(&document, "", move |store, line, body| {
            let size = body
                .as_object()
                .filter(|_| !line.starts_with("POST"))
                .map_or(0, |all| all.len());
            store.count += size.min(1);
            match size > limit {
                true => (400, json!({"message": "too many"})),
                false => store.respond(&line.replace("PUT", "PATCH"), body),
            }
        })
        .await;
        api.converges(&json!({"name": "a", "note": "old"})).await;
        api.converges(&json!({"name": "b", "colour": "red"})).await;
        assert_eq!(
            api.first(),
            json!({"id": "w1", "name": "b", "colour": "red", "note": ""})
        );
        assert_eq!(api.store().count, requests, "{method} {limit}");
    }
}

#[tokio::test]
async fn of_two_exclusive_properties_that_are_returned_one_is_sent() {
    let pair = json!({"type": "object", "not": {"required": ["host", "hosts"]},
        "properties": {"host": {"type": "string"}, "hosts": {"type": "array", "items": {"type": "string"}}}});
    for mapping in [
        "",
        "resources: {widget: {update: {body: echo}}}",
        "defaults: {server_defaults: all_optional}",
    ] {
        let mut api = api(
            &document("put", json!({"origin": pair})),
            mapping,
            |store, line, body| {
                let host = match (body["origin"].get("host"), body["origin"].get("hosts")) {
                    (Some(_), Some(_)) => return (400, json!({"message": "both are set"})),
                    (host, hosts) => host
                        .or(hosts.map(|all| &all[0]))
                        .cloned()
                        .unwrap_or(Json::Null),
                };
                store.editing(line, body, |widget| {
                    widget["origin"] = json!({"host": host, "hosts": [host]})
                })
            },
        )
        .await;
        for (name, origin, host) in [
            ("a", json!({"host": "elm"}), "elm"),
            ("b", json!({"host": "elm"}), "elm"),
            ("b", json!({"host": "oak"}), "oak"),
            ("b", json!({"hosts": ["fir"]}), "fir"),
            ("c", json!({"hosts": ["fir"]}), "fir"),
            ("c", json!({"host": "fir"}), "fir"),
        ] {
            api.converges(&json!({"name": name, "origin": origin}))
                .await;
            assert_eq!(api.first()["origin"]["host"], host, "{mapping}");
        }
    }
}
