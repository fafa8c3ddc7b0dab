//! An API may reject an expired session with a success or a redirect. That never drops or replaces an object.

use super::*;
use std::sync::{Arc, Mutex};

/// The response to requests, and after how many more logins it ends.
type Rejection = Arc<Mutex<Option<((u16, &'static str), usize)>>>;

const ALWAYS: usize = usize::MAX;

/// Creates a widget, and refreshes it while the API returns `rejection` until there were so many `logins`.
async fn refresh(
    keys: &str,
    rejection: (u16, &'static str),
    logins: usize,
) -> (Core, Result<(), Failure>) {
    let pending = Rejection::default();
    let state = pending.clone();
    let api = FakeApi::with_log(move |request: &Request, log: &Log| {
        let mut state = state.lock().unwrap();
        match &mut *state {
            Some((_, logins)) if request.line.contains("/token") => *logins -= 1,
            Some(((status, body), 1..)) => {
                return response(*status, body).header("location", "/start");
            }
            _ => {}
        }
        one_widget(request, log)
    });
    let mapping =
        format!("provider: {{auth: {{login: {{call: POST /token, undocumented: true, {keys}}}}}}}");
    let mut core = core(
        &document(json!({"type": "http", "scheme": "bearer"})),
        &mapping,
        None,
    )
    .await;
    let block = json!({"endpoint": api.url, "username": "ada", "password": "secret"});
    create(&mut core, block).await.unwrap();
    *pending.lock().unwrap() = Some((rejection, logins));
    let refreshed = core.refresh(WIDGET).await.map(drop);
    *pending.lock().unwrap() = None;
    let plan = core.plan(WIDGET, json!({"name": "a"})).await.unwrap();
    plan.expect_empty();
    (core, refreshed)
}

#[tokio::test]
async fn a_stated_response_renews_the_session_and_is_never_the_object() {
    let keys =
        "expired: [302, 303, {status: 200, body: {errno: 119}}, {status: 404, body: no session}]";
    for rejection in [
        (200, r#"{"errno": 119}"#),
        (302, ""),
        (303, ""),
        (404, r#"{"message": "no session"}"#),
    ] {
        refresh(keys, rejection, 1).await.1.unwrap();
        assert_fails(
            refresh(keys, rejection, ALWAYS).await.1,
            &["also after a new login"],
        );
    }
}

#[tokio::test]
async fn an_unstated_response_fails_the_refresh() {
    for body in [
        r#"{"errno": 119}"#,
        r#"{"id": 1, "reply": {"rc": -11}}"#,
        "{}",
    ] {
        assert_fails(refresh("", (200, body), ALWAYS).await.1, &["`expired`"]);
    }
}

#[tokio::test]
async fn it_takes_a_new_session_to_believe_an_empty_response() {
    for body in ["[]", "null"] {
        refresh("", (200, body), 1).await.1.unwrap();
    }
}
