//! A session's cookies change with the API's responses, and an anonymous cookie is no session.

use super::*;
use std::sync::{Arc, Mutex};

async fn provider(keys: &str) -> Core {
    let mapping =
        format!("provider: {{auth: {{login: {{call: POST /login, undocumented: true, {keys}}}}}}}");
    core(
        &document(json!({"type": "http", "scheme": "bearer"})),
        &mapping,
        None,
    )
    .await
}

fn block(api: &FakeApi, password: &str) -> Json {
    json!({"endpoint": api.url, "username": "ada", "password": password})
}

#[tokio::test]
async fn a_rotated_cookie_and_its_output_need_no_new_login() {
    let api = FakeApi::with_log(|request: &Request, log: &Log| {
        let number = log.0.len();
        let earlier = format!("key-{}", number.saturating_sub(1));
        let is_current = request.header("cookie") == format!("sid={earlier}")
            && request.header("x-key") == earlier;
        let reply = match is_current || request.path() == "/login" {
            true => one_widget(request, log),
            false => response(401, "{}"),
        };
        reply.header("set-cookie", format!("sid=key-{number}"))
    });
    let mut core =
        provider("outputs: {key: 'cookie:sid'}, send: {headers: {X-Key: '{key}'}}").await;
    create(&mut core, block(&api, "secret")).await.unwrap();
    core.refresh(WIDGET).await.unwrap();
    assert_eq!(api.count("POST /login"), 1);
}

#[tokio::test]
async fn a_wrong_password_never_makes_an_object_look_gone() {
    for (body, cookie, reason) in [
        (
            "<p>Try again.</p>",
            "csrftoken=nonce-456",
            "no cookie but a CSRF token",
        ),
        (
            r#"{"success": false}"#,
            "sid=anonymous",
            "reports a failure",
        ),
        (
            "<p>Try again.</p>",
            "sid=anonymous",
            "the login may have failed",
        ),
        (
            r#"{"note": "Try again."}"#,
            "sid=anonymous",
            "the login may have failed",
        ),
    ] {
        let exists = Arc::new(Mutex::new(true));
        let is_there = exists.clone();
        let api = FakeApi::with_log(move |request: &Request, log: &Log| match request.path() {
            "/login" if request.body.contains("right") => response(302, "")
                .header("location", "/")
                .header("set-cookie", "sid=of-ada"),
            "/login" => response(200, body).header("set-cookie", cookie),
            _ if request.header("cookie") == "sid=of-ada" && *is_there.lock().unwrap() => {
                one_widget(request, log)
            }
            "/widgets" => response(200, "[]"),
            _ => response(404, r#"{"detail": "Not found."}"#),
        });
        let mut first = provider("token: 'cookie:*'").await;
        create(&mut first, block(&api, "right")).await.unwrap();
        // Reads of a new object would be repeated.
        first.refresh(WIDGET).await.unwrap();
        let mut second = provider("token: 'cookie:*'").await;
        second.configure(block(&api, "outdated")).await.unwrap();
        second.set_state(WIDGET, first.state(WIDGET).cloned());
        assert_fails(second.refresh(WIDGET).await.map(drop), &[reason]);

        *exists.lock().unwrap() = false;
        first.refresh(WIDGET).await.unwrap();
        assert!(first.state(WIDGET).is_none());
    }
}

#[tokio::test]
async fn an_oauth_token_is_renewed_once_after_a_403() {
    let flows = json!({"clientCredentials": {"tokenUrl": "/token", "scopes": {}}});
    for (refusals, is_created) in [(1, true), (2, false)] {
        let api =
            FakeApi::with_log(
                move |request: &Request, log: &Log| match request.line.as_str() {
                    "POST /widgets" if request.before < refusals => response(403, "{}"),
                    _ => one_widget(request, log),
                },
            );
        let mut core = core(
            &document(json!({"type": "oauth2", "flows": flows})),
            "",
            None,
        )
        .await;
        let created = create(
            &mut core,
            json!({"endpoint": api.url, "client_id": "a", "client_secret": "b"}),
        )
        .await;
        assert_eq!((created.is_ok(), api.count("POST /token")), (is_created, 2));
    }
}

#[tokio::test]
async fn a_byte_order_mark_is_no_part_of_a_token() {
    let api = FakeApi::with_log(|request: &Request, log: &Log| match request.path() {
        "/login" => Response::raw(200, "\u{feff}t0ken"),
        _ => one_widget(request, log),
    });
    create(&mut provider("token: ''").await, block(&api, "secret"))
        .await
        .unwrap();
    assert_eq!(
        api.take_requests()[1].header("authorization"),
        "Bearer t0ken"
    );
}
