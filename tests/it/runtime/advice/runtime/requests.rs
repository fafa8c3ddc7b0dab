//! Requests that the API refuses for their headers, their company or their rate.

use super::*;
use crate::runtime::convergence::attach_in;
use fake_api::FakeApi;
use std::path::Path;

#[derive(Clone, Copy, PartialEq)]
enum Tags {
    Required,
    /// An update gets 428 even with `If-Match`.
    NeverEnough,
    /// An update gets 412.
    Outdated,
    Absent,
}

/// Creates and updates a widget.
async fn conditional_update(mapping: &str, tags: Tags) -> String {
    let api = FakeApi::start(Store::default(), move |store, request| {
        let (status, body) = match (request.method(), tags) {
            ("PUT", Tags::Required) if !request.headers.contains_key("if-match") => {
                (428, json!({}))
            }
            ("PUT", Tags::NeverEnough) => (428, json!({})),
            ("PUT", Tags::Outdated) => (412, json!({})),
            _ => store.respond(&request.line, &request.json()),
        };
        let header = if tags == Tags::Absent {
            "x-version"
        } else {
            "etag"
        };
        fake_api::Response::new(status, body).header(header, "\"1\"")
    });
    let mut core = attach_in(
        Path::new(""),
        &document("put", json!({})),
        mapping,
        &api.url,
    )
    .await;
    core.apply(WIDGET, named("a")).await.unwrap();
    core.apply(WIDGET, named("b"))
        .await
        .map_or_else(|why| why.to_string(), |_| String::new())
}

async fn cures_update(entry: &str, tags: Tags, part: &str) {
    let before = mapping(4, entry);
    let problem = conditional_update(&before, tags).await;
    let after = merged(&before, line_with(&problem, part));
    assert_eq!(conditional_update(&after, tags).await, "");
}

#[tokio::test]
async fn precondition_required_by_a_428() {
    cures_update("", Tags::Required, "etag: required").await;
}

#[tokio::test]
async fn precondition_required_lookalike_wants_another_header() {
    assert_no_line(&conditional_update(&mapping(4, "etag: required"), Tags::NeverEnough).await);
}

#[tokio::test]
async fn no_etag_in_any_response() {
    cures_update("etag: required", Tags::Absent, "etag: never").await;
}

#[tokio::test]
async fn no_etag_lookalike_is_one_that_does_not_match() {
    assert_no_line(&conditional_update(&mapping(4, "etag: required"), Tags::Outdated).await);
}

/// Refuses a create until the previous widget is ready, which it is at its second read.
fn one_at_a_time(store: &mut Store, line: &str, body: &Json) -> Response {
    if line == "POST /widgets" && store.count > 0 {
        return (409, json!({"message": "another operation is running"}));
    }
    if line == "GET /widgets" {
        return store.respond(line, body);
    }
    store.count = if line == "POST /widgets" {
        2
    } else {
        store.count.saturating_sub(1)
    };
    let (status, mut widget) = store.respond(line, body);
    widget["phase"] = json!(if store.count > 0 { "busy" } else { "ready" });
    (status, widget)
}

#[tokio::test]
async fn conflict_with_sibling_that_is_being_created() {
    let document = document(
        "put",
        json!({"phase": {"type": "string", "readOnly": true}}),
    );
    let both = async |mapping: &str| {
        let mut first = api(&document, mapping, one_at_a_time).await;
        let mut second = attach_in(Path::new(""), &document, mapping, &first.server.url).await;
        // With retries, the second create waits for the first.
        let block = json!({"endpoint": first.server.url, "max_retries": 0});
        first.core.configure(block.clone()).await.unwrap();
        second.configure(block).await.unwrap();
        let (one, other) = tokio::join!(
            first.core.apply(WIDGET, named("a")),
            second.apply(WIDGET, named("b"))
        );
        one.and(other)
            .map_or_else(|why| why.to_string(), |_| String::new())
    };
    let before = mapping(4, "wait: {field: phase, done: [ready], every: 1s}");
    let problem = both(&before).await;
    assert!(!problem.contains("import"), "{problem}");
    assert_eq!(
        both(&merged(&before, line_with(&problem, "lock: "))).await,
        ""
    );
}

/// The first `count` creates get `response`. Returns the error of a create with this provider block.
async fn refused(count: usize, response: Response, mut block: Json) -> String {
    let mut api = api(
        &document("put", json!({})),
        "version: 4",
        move |store, line, body| {
            store.count += usize::from(line == "POST /widgets");
            if store.count <= count {
                response.clone()
            } else {
                store.respond(line, body)
            }
        },
    )
    .await;
    block["endpoint"] = json!(api.server.url);
    api.core.configure(block).await.unwrap();
    apply_all(&mut api, &[named("a")]).await
}

#[tokio::test]
async fn conflict_with_sibling_lookalike_is_alone_and_its_text_can_be_retried() {
    let conflict = || (409, json!({"message": "busy"}));
    let problem = refused(1, conflict(), json!({})).await;
    assert!(
        problem.contains("import it") && suggested(&problem).is_empty(),
        "{problem}"
    );
    for text in ["409 Conflict", "POST /widgets returned 409 Conflict: busy."] {
        assert!(problem.contains(text), "{problem}");
        assert_eq!(
            refused(1, conflict(), json!({"retry_on_errors": [text]})).await,
            ""
        );
    }
    for text in ["Conflict", "423 Locked"] {
        assert_eq!(
            refused(1, conflict(), json!({"retry_on_errors": [text]})).await,
            problem
        );
    }
}

#[tokio::test]
async fn a_rate_limit_names_the_arguments_of_the_provider_block() {
    let limited = || (429, Json::Null);
    let problem = refused(1, limited(), json!({"max_retries": 0})).await;
    let names = Vec::from_iter(problem.split('`').skip(1).step_by(2));
    assert_eq!(names, ["requests_per_second", "max_retries"], "{problem}");
    assert_eq!(
        refused(1, limited(), json!({names[0]: 50, names[1]: 1})).await,
        ""
    );
}
