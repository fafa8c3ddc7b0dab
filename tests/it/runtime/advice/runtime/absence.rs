//! Objects that were deleted outside Terraform, and that the API does not answer with 404 alone.

use super::*;

async fn deleted_outside(api: &mut Api) -> String {
    api.converges(&named("a")).await;
    api.store().widgets.clear();
    unless_planned(api, &named("a"), Action::Create).await
}

/// Has `response` for a missing widget.
fn missing(response: Response) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (404, _) => response.clone(),
        other => other,
    }
}

/// Whether the widget was created, and is missing now.
fn is_deleted(store: &Store) -> bool {
    store.widgets.last_id > 0 && store.widgets.is_empty()
}

fn plain() -> Json {
    document("put", json!({}))
}

#[tokio::test]
async fn error_says_missing_of_the_object() {
    let error = json!({"message": "Widget w1 Does Not Exist"});
    let vague =
        json!({"message": "an error occurred", "detailedMessage": "the widget does not exist"});
    for (response, entry, part) in [
        (
            (412, error.clone()),
            "",
            "[404, 410, {status: 412, body: Does Not Exist}]",
        ),
        (
            (400, error),
            "gone: [404, {status: 500, body: {code: 7}}]",
            "{code: 7}}, {status: 400",
        ),
        (
            (500, vague),
            "",
            "{status: 500, body: widget does not exist}",
        ),
        (
            (409, json!("No such widget: w1")),
            "",
            "{status: 409, body: No such widget}",
        ),
    ] {
        let problem = cures((&plain(), entry), missing(response), deleted_outside, part).await;
        assert!(
            !problem.contains("`endpoint`") && problem.contains("state rm"),
            "{problem}"
        );
    }
}

const WRAPPED: &str = "unwrap: data, undocumented: true";

/// Has `error` beside null for a missing widget.
fn wrapping(error: &'static str) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (404, _) => (200, json!({"data": null, "error": error})),
        (status, body) => (status, json!({"data": body})),
    }
}

#[tokio::test]
async fn error_says_missing_in_a_success() {
    let part = "{status: 200, body: widget not found}";
    let problem = cures(
        (&plain(), WRAPPED),
        wrapping("widget not found"),
        deleted_outside,
        part,
    )
    .await;
    assert!(!problem.contains("`endpoint`"), "{problem}");
}

#[tokio::test]
async fn error_says_missing_lookalike_is_about_something_else() {
    for message in [
        "tenant not found",
        "dial tcp: no such host",
        "widget store not found",
        "not found",
    ] {
        no_line(
            (&plain(), ""),
            missing((500, json!({"message": message}))),
            deleted_outside,
        )
        .await;
    }
    let problem = no_line(
        (&plain(), WRAPPED),
        wrapping("too many requests"),
        deleted_outside,
    )
    .await;
    assert!(problem.contains("too many requests"), "{problem}");
}

#[tokio::test]
async fn empty_when_unlisted_response() {
    let part = "{status: 200, body: null}";
    let problem = cures(
        (&plain(), ""),
        missing((200, Json::Null)),
        deleted_outside,
        part,
    )
    .await;
    assert!(!problem.contains("`endpoint`"), "{problem}");
}

#[tokio::test]
async fn empty_when_unlisted_lookalike_is_still_in_the_list() {
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "GET /widgets" if is_deleted(store) => (200, json!([{"id": "w1", "name": "a"}])),
        _ => missing((200, Json::Null))(store, line, body),
    };
    no_line((&plain(), ""), server, deleted_outside).await;
}

#[tokio::test]
async fn refused_when_missing_only_under_a_condition() {
    let server = missing((403, json!({"message": "forbidden"})));
    let problem = cures(
        (&plain(), ""),
        server,
        deleted_outside,
        "gone: [404, 410, 403]",
    )
    .await;
    assert_no_line(&problem);
    assert!(problem.contains("stays in the state"), "{problem}");
}

#[tokio::test]
async fn refused_when_missing_lookalike_is_still_in_the_list() {
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "GET /widgets" if is_deleted(store) => (200, json!([{"id": "w1", "name": "a"}])),
        _ => missing((403, json!({"message": "forbidden"})))(store, line, body),
    };
    let problem = no_line((&plain(), ""), server, deleted_outside).await;
    assert!(!problem.contains("gone: "), "{problem}");
}

/// The list keeps a missing widget, with `value` in `mark`.
fn marking(mark: &'static str, value: Json) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match line {
        "GET /widgets" if is_deleted(store) => {
            (200, json!([{"id": "w1", "name": "a", mark: value}]))
        }
        _ => store.respond(line, body),
    }
}

const IMPATIENT: &str = "consistency: {read_retry: 1s}";

#[tokio::test]
async fn marked_in_list_as_deleted() {
    let document = document(
        "put",
        json!({"state": {"type": "string", "readOnly": true}}),
    );
    for (mark, value, part) in [
        ("isDeleted", json!(true), "{field: /isDeleted}"),
        (
            "state",
            json!("ARCHIVED"),
            "{field: /state, values: [ARCHIVED]}",
        ),
    ] {
        cures(
            (&document, IMPATIENT),
            marking(mark, value),
            deleted_outside,
            part,
        )
        .await;
    }
}

#[tokio::test]
async fn marked_in_list_lookalike_is_alive() {
    for (mark, value) in [
        ("deleted_items", json!(3)),
        ("expired_at", json!("2999-01-01")),
    ] {
        let problem = no_line((&plain(), IMPATIENT), marking(mark, value), deleted_outside).await;
        assert!(!problem.contains("soft_delete"), "{problem}");
    }
}
