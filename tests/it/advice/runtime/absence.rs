//! Objects that were deleted outside Terraform, and that the API does not answer with 404 alone.

use super::*;

async fn deleted_outside(api: &mut Api) -> String {
    api.converges(&named("a")).await;
    api.store().widgets.clear();
    unless_planned(api, &named("a"), Action::Create).await
}

#[tokio::test]
async fn gone_for_a_response_that_is_null_or_an_error_that_says_so() {
    let error = json!({"message": "Widget w1 Does Not Exist"});
    for (response, entry, part) in [
        ((200, Json::Null), "", "{status: 200, body: null}"),
        (
            (200, json!({"data": null, "error": "unknown id"})),
            "unwrap: data, undocumented: true",
            "body: {data: null}",
        ),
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
    ] {
        let is_wrapped = entry.starts_with("unwrap");
        let server =
            move |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
                (404, _) => response.clone(),
                (status, body) if is_wrapped => (status, json!({"data": body})),
                other => other,
            };
        let problem = cures(
            (&document("put", json!({})), entry),
            server,
            deleted_outside,
            part,
        )
        .await;
        assert!(!problem.contains("`endpoint`"), "{problem}");
    }
}

#[tokio::test]
async fn gone_for_a_denial_of_what_the_list_lacks() {
    let server = |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (404, _) => (403, json!({"message": "forbidden"})),
        other => other,
    };
    let refreshed = async |api: &mut Api| {
        api.converges(&named("a")).await;
        api.store().widgets.clear();
        api.core.refresh(WIDGET).await.unwrap();
        text_of(api.core.read_warnings())
    };
    let subject = (&document("put", json!({})), "");
    cures(subject, server, refreshed, "[404, 410, 403]").await;
}

#[tokio::test]
async fn soft_delete_for_a_list_that_marks_deleted_objects() {
    for (mark, value, part) in [
        ("isDeleted", json!(true), "{field: /isDeleted}"),
        (
            "state",
            json!("ARCHIVED"),
            "{field: /state, values: [ARCHIVED]}",
        ),
    ] {
        let properties = json!({"state": {"type": "string", "readOnly": true}});
        let server = move |store: &mut Store, line: &str, body: &Json| match line {
            "GET /widgets" if store.widgets.is_empty() => {
                (200, json!([{"id": "w1", "name": "a", mark: value}]))
            }
            _ => store.respond(line, body),
        };
        let subject = (
            &document("put", properties),
            "consistency: {read_retry: 1s}",
        );
        cures(subject, server, deleted_outside, part).await;
    }
}
