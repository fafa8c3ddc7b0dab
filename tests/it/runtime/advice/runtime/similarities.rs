//! The entries that accept a similar value. No warning has them: the live test chooses one after several writes.

use super::*;
use crate::runtime::convergence::declare;
use std::path::Path;
use tfsdk_rest::observe::Codec;

#[tokio::test]
async fn the_entry_of_a_similarity_ends_its_warning() {
    let url = json!({"type": "string", "format": "uri"});
    let rule =
        json!({"type": "object", "required": ["name"], "properties": {"name": of_type("string")}});
    let rules = || json!({"type": "array", "items": rule});
    let (text, object) = (|| of_type("string"), || of_type("object"));
    let [similar, subset, order] = ["equal: similar", "equal: subset", "order: ignore"];
    for (schema, sent, stored, entry) in [
        (text(), json!("main"), json!("refs/heads/main"), similar),
        (text(), json!("1.50"), json!("1.5"), "equal: decimal"),
        (
            text(),
            json!("http://a/B"),
            json!("http://a/b"),
            "equal: case_insensitive",
        ),
        (text(), json!("[2,1]"), json!("[1,2]"), similar),
        (
            text(),
            json!(r#"{"a":1}"#),
            json!(r#"{"a":1,"b":2}"#),
            subset,
        ),
        (text(), json!("1h"), json!("3600"), "equal: duration"),
        (text(), json!("x"), json!("****"), "sensitive: true"),
        (
            object(),
            json!(r#"{"a":1}"#),
            json!({"a": 1, "b": 2}),
            subset,
        ),
        (
            object(),
            json!(r#"{"a":"X"}"#),
            json!({"a": "x", "b": 2}),
            similar,
        ),
        (texts(), json!(["a", "a"]), json!(["a"]), similar),
        (texts(), json!(["a"]), json!(["a", "b"]), similar),
        (texts(), json!(["My Tag"]), json!(["my-tag"]), similar),
        (texts(), json!(["a", "b"]), json!(["b", "a"]), order),
        (
            rules(),
            json!([named("a")]),
            json!([named("a"), named("b")]),
            similar,
        ),
        (
            rules(),
            json!([named("a"), named("b")]),
            json!([named("b"), named("a")]),
            order,
        ),
        (
            url,
            json!("https://a.example/x"),
            json!("https://a.example/x/"),
            similar,
        ),
    ] {
        let (document, entry) = (with("put", schema), format!("{{{entry}}}"));
        let (configs, server) = (with_it([sent.clone()]), storing(stored.clone()));
        for version in VERSIONS {
            let before = mapping(version, "");
            let mut live = inspected(&document, &before, server.clone()).await;
            assert_ne!(apply_all(&mut live, &configs).await, "", "{sent}");
            let resource = declare(Path::new(""), &document, &before).resources[0];
            // The codec takes a JSON attribute as a document.
            let value = match sent.as_str().filter(|_| stored.is_object()) {
                Some(text) => serde_json::from_str(text).unwrap(),
                None => sent.clone(),
            };
            let [config, object] = with_it([value, stored.clone()]).map(|one| one.to_string());
            let found = Codec::new(resource).similarities(None, &config, &object);
            assert_eq!(
                Vec::from_iter(found.iter().map(|one| &one.mapping)),
                [&entry],
                "{sent}"
            );
            let after = mapping(version, &format!("attributes: {{it: {entry}}}"));
            assert_eq!(complaints(&document, &after), [""; 0]);
            assert_eq!(
                apply_all(&mut api(&document, &after, server.clone()).await, &configs).await,
                ""
            );
        }
    }
}
