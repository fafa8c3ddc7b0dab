//! Writes under Microsoft's and Google's guidelines for long-running operations, without a `wait` in the mapping. Each
//! polls its task to the end, and succeeds only if that does.

use super::*;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// Changes the usual response to a write.
type Announcement = fn(Response) -> Response;

/// The HTTP status and the body of each poll. The last one repeats.
type Polls = &'static [(u16, &'static str)];

const NOT_STARTED: (u16, &str) = (200, r#"{"id": "9", "status": "NotStarted"}"#);
const RUNNING: (u16, &str) = (200, r#"{"id": "9", "status": "Running"}"#);
const OWN_STATUS: (u16, &str) = (200, r#"{"id": "9", "status": "Glazing"}"#);
const SUCCEEDED: (u16, &str) = (200, r#"{"id": "9", "status": "Succeeded"}"#);
const CANCELED: (u16, &str) = (200, r#"{"id": "9", "status": "Canceled"}"#);
const FAILED: (u16, &str) = (
    200,
    r#"{"id": "9", "status": "Failed", "error": {"code": "NoClay", "message": "no clay"}}"#,
);
const ACCEPTED: (u16, &str) = (202, "null");
const CONFLICT: (u16, &str) = (409, r#"{"error": {"code": "Conflict", "message": "busy"}}"#);
const UNAVAILABLE: (u16, &str) = (503, r#"{"error": {"code": 503, "status": "UNAVAILABLE"}}"#);

const NOT_DONE: (u16, &str) = (200, r#"{"name": "operations/9", "done": false}"#);
const WITHOUT_DONE: (u16, &str) = (
    200,
    r#"{"name": "operations/9", "metadata": {"state": "DONE"}}"#,
);
const DONE: (u16, &str) = (
    200,
    r#"{"name": "operations/9", "done": true, "response": {"id": "1"}}"#,
);
const DONE_WITH_ERROR: (u16, &str) = (
    200,
    r#"{"name": "operations/9", "done": true, "error": {"code": 8, "message": "no clay"}}"#,
);
const DONE_WITH_CODE: (u16, &str) = (
    200,
    r#"{"name": "operations/9", "done": true, "error": {"code": 1}}"#,
);

fn with_object(usual: Response) -> Response {
    usual.header("operation-location", "/operations/9")
}

fn monitor(_: Response) -> Response {
    Response::empty(202).header("operation-location", "/operations/9")
}

fn with_location_too(_: Response) -> Response {
    let response = Response::empty(202).header("azure-asyncoperation", "/operations/9");
    response.header("location", "/widgets/1")
}

fn location(_: Response) -> Response {
    Response::empty(202).header("location", "/operations/9")
}

fn google(_: Response) -> Response {
    Response::new(200, json!({"name": "operations/9"}))
}

/// The write's method, its response, the polls, and whether the task succeeds.
const SCENARIOS: [(&str, Announcement, Polls, bool); 20] = [
    (
        "POST",
        with_object,
        &[NOT_STARTED, RUNNING, SUCCEEDED],
        true,
    ),
    ("POST", with_object, &[RUNNING, FAILED], false),
    ("POST", with_location_too, &[RUNNING, CANCELED], false),
    ("PATCH", with_object, &[OWN_STATUS, FAILED], false),
    ("PATCH", monitor, &[OWN_STATUS, SUCCEEDED], true),
    ("PATCH", monitor, &[RUNNING, UNAVAILABLE, FAILED], false),
    ("PATCH", with_location_too, &[RUNNING, FAILED], false),
    ("PATCH", location, &[ACCEPTED, (204, "null")], true),
    ("PATCH", location, &[ACCEPTED, CONFLICT], false),
    ("DELETE", monitor, &[RUNNING, SUCCEEDED], true),
    ("DELETE", monitor, &[NOT_STARTED, CANCELED], false),
    ("DELETE", location, &[ACCEPTED, CONFLICT], false),
    ("POST", google, &[NOT_DONE, DONE], true),
    ("POST", google, &[WITHOUT_DONE, DONE_WITH_ERROR], false),
    ("POST", google, &[DONE_WITH_CODE], false),
    ("PATCH", google, &[WITHOUT_DONE, DONE], true),
    (
        "PATCH",
        google,
        &[NOT_DONE, UNAVAILABLE, DONE_WITH_ERROR],
        false,
    ),
    ("PATCH", google, &[NOT_DONE, (403, "{}")], false),
    ("DELETE", google, &[NOT_DONE, DONE], true),
    ("DELETE", google, &[WITHOUT_DONE, DONE_WITH_ERROR], false),
];

#[tokio::test]
async fn a_write_ends_as_its_task_does() {
    for (index, (method, announce, polls, succeeds)) in SCENARIOS.into_iter().enumerate() {
        let left = Arc::new(Mutex::new(VecDeque::from_iter(polls)));
        let (last, polls) = (&polls[polls.len() - 1], left.clone());
        let respond = move |server: &mut Server, request: &Request| {
            if request.path() == "/operations/9" {
                let (status, body) = polls.lock().unwrap().pop_front().unwrap_or(last);
                let response = match serde_json::from_str(body).unwrap() {
                    Json::Null => Response::empty(*status),
                    body => Response::new(*status, body),
                };
                // With `Retry-After`, a 403 would be a rate limit.
                return match status {
                    403 => response,
                    _ => response.header("retry-after", "0"),
                };
            }
            let usual = server.respond(request);
            match request.method() == method {
                true => announce(usual),
                false => usual,
            }
        };
        let mut bench = bench(&document("patch", json!({}), json!({})), (7, ""), respond).await;
        if method != "POST" {
            bench.converges(&json!({"name": "a"})).await;
        }
        let write = async {
            match method {
                "DELETE" => bench.destroy().await.err(),
                _ => bench.apply(&json!({"name": "b"})).await.err(),
            }
        };
        let error = tokio::time::timeout(Duration::from_secs(60), write).await;
        let error = error.unwrap_or_else(|_| panic!("scenario {index} polls on"));
        assert_eq!(error.is_none(), succeeds, "scenario {index}: {error:?}");
        assert!(
            left.lock().unwrap().is_empty(),
            "scenario {index} ends early"
        );
    }
}
