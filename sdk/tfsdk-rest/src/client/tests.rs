//! Tests of what the client adds to requests.

use super::authentication::tests::signing_in;
use super::*;
use crate::declaration::{Authentication, Placement, api_key};
use crate::mock::{self, Mock, answer};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;
use std::sync::atomic::Ordering;
use tfsdk::Value;

/// A client that signs in with the query `key=k & k`.
fn client(mock: &Mock) -> Client {
    client_of(&mock.address)
}

fn client_of(address: &str) -> Client {
    static SCHEMES: &[Authentication] = &[api_key(
        "key",
        "TFSDK_REST_TEST_KEY",
        Placement::Query("key"),
    )];
    let config = Value::object([("key", "k & k".into())]);
    Client::new(Settings {
        retry_texts: Vec::new(),
        endpoint: Endpoint::parse("endpoint", address, "The test"),
        servers: BTreeMap::new(),
        authenticator: signing_in(SCHEMES, &config, &|_| None),
        parameters: Default::default(),
        headers: HeaderMap::new(),
        connections: Ok(crate::client::connection::Connections::default()),
        user_agent: "test".to_owned(),
        limits: Limits::default(),
        limit: Default::default(),
    })
}

pub(super) fn look(path: &str) -> Request {
    Request {
        operation: None,
        keyed: Default::default(),
        is_checked: false,
        gone: &[],
        repeatable: true,
        method: Method::Get,
        path: path.to_owned(),
        fixed_query: None,
        query: Vec::new(),
        headers: Vec::new(),
        body: None,
        media_type: HeaderValue::from_static("application/json"),
        server: "",
        anonymous: false,
        from: crate::wire::request::From::Endpoint,
        signing: &[],
    }
}

/// The server answers only when all calls of a round have arrived, so each needs a connection.
#[tokio::test]
async fn connections_are_kept_for_as_many_calls_as_run_at_once() {
    use axum::extract::ConnectInfo;
    use std::net::SocketAddr;
    for parallelism in [10, 100] {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let client = Arc::new(client_of(&format!(
            "http://{}",
            listener.local_addr().unwrap()
        )));
        let round = Arc::new(tokio::sync::Barrier::new(parallelism));
        let router = axum::Router::new().fallback(
            move |ConnectInfo(peer): ConnectInfo<SocketAddr>| async move {
                round.wait().await;
                peer.to_string()
            },
        );
        let service = router.into_make_service_with_connect_info::<SocketAddr>();
        tokio::spawn(async move { axum::serve(listener, service).await });
        let mut peers = std::collections::BTreeSet::new();
        for _ in 0..10 {
            let calls = (0..parallelism).map(|_| {
                let client = client.clone();
                async move {
                    let secrets = client.secrets(&Secrets::default());
                    client
                        .send(&Context::default(), &look("/"), &secrets)
                        .await
                        .unwrap()
                        .body
                }
            });
            peers.extend(calls.collect::<tokio::task::JoinSet<_>>().join_all().await);
        }
        // A connection may still be on its way back to the pool when the next round begins.
        assert!(peers.len() <= 2 * parallelism, "{}", peers.len());
    }
}

#[tokio::test]
async fn a_redirection_keeps_the_key_in_the_query() {
    for (location, followed) in [
        ("/b", "GET /b?key=k+%26+k"),
        ("/b?page=2", "GET /b?page=2&key=k+%26+k"),
        ("/b?key=other", "GET /b?key=other"),
    ] {
        let mock = Mock::start(move |call| match call.line.starts_with("GET /a") {
            true => answer(302, "").header("location", location),
            false => answer(200, "{}"),
        })
        .await;
        let request = look("/a");
        let client = client(&mock);
        let secrets = client.secrets(&Secrets::default());
        let answer = client.send(&Context::default(), &request, &secrets).await;
        assert_eq!(answer.unwrap().status, 200);
        assert_eq!(mock.lines(), ["GET /a?key=k+%26+k", followed]);
    }
}

#[tokio::test]
async fn a_small_answer_may_not_become_a_large_one() {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    for _ in 0..9 {
        encoder.write_all(&vec![b' '; 1 << 20]).unwrap();
    }
    let bomb = encoder.finish().unwrap();
    assert!(bomb.len() < 1 << 16);
    let mock = Mock::start(move |_| answer(200, bomb.clone()).header("content-encoding", "gzip"));
    let mock = mock.await;
    let client = mock::client(&mock.address, None).await;
    let secrets = client.secrets(&Secrets::default());
    let answer = client
        .send(&Context::default(), &look("/a"), &secrets)
        .await;
    let text = answer.unwrap_err().to_string();
    assert!(text.contains("returned more than 8 MiB"), "{text}");
    assert_eq!(mock.lines().len(), 1, "it is not asked for again");
}

#[tokio::test]
async fn another_host_never_gets_the_usual_credentials_in_the_place_of_its_own() {
    static SCHEMES: &[Authentication] = &[
        api_key("key", "-", Placement::Query("key")),
        api_key("parks_key", "-", Placement::Query("key")),
    ];
    let home = Mock::start(|_| answer(200, "")).await;
    let parks = Mock::start(|_| answer(200, "")).await;
    let mut settings = client(&home).settings.clone();
    settings.authenticator = signing_in(SCHEMES, &Value::object([("key", "k".into())]), &|_| None);
    settings.servers.insert(
        "parks",
        Endpoint::parse("parks", &parks.address, "The test"),
    );
    let client = Client::new(settings);
    for server in ["", "parks"] {
        let request = Request {
            server,
            signing: &[&["parks_key"]],
            ..look("/x")
        };
        client
            .send(&Context::default(), &request, &Secrets::default())
            .await
            .unwrap();
    }
    assert_eq!(home.lines(), ["GET /x?key=k"]);
    assert_eq!(parks.lines(), ["GET /x"]);
}

#[tokio::test]
async fn an_address_is_kept_without_the_key_that_it_repeats() {
    let client = client(&Mock::start(|_| answer(200, "")).await);
    assert_eq!(
        client.without_credentials(&[], "/job?k%65y=k&v=2"),
        "/job?v=2"
    );
}

#[tokio::test]
async fn little_of_a_huge_refusal_is_read() {
    let mock = Mock::start(|_| answer(400, "%".repeat(4 << 20))).await;
    let answer = client(&mock)
        .send(&Context::default(), &look("/x"), &Secrets::default())
        .await
        .unwrap();
    assert!(answer.body.len() <= 1 << 20 && answer.cut_off.is_some());
}

/// A client that gets its tokens at `tokens`, and makes one call at a time.
fn with_tokens(api: &Mock, tokens: &Mock) -> Client {
    use crate::declaration::{client_credentials, connection, granted};
    static SCHEMES: &[Authentication] = &[granted(
        &client_credentials(("id", "-"), ("secret", "-")).asked_at(("token_url", "-"), ""),
    )];
    let config = Value::object([
        ("id", "me".into()),
        ("secret", "hush".into()),
        ("token_url", tokens.address.as_str().into()),
    ]);
    let mut settings = client(api).settings.clone();
    settings.authenticator = signing_in(SCHEMES, &config, &|_| None);
    settings
        .headers
        .insert("x-gate", HeaderValue::from_static("open"));
    settings.limit = Arc::new(Limit::new(&connection().concurrency(1)));
    Client::new(settings)
}

#[tokio::test]
async fn a_request_for_a_token_has_the_usual_headers_on_the_host_of_the_api_only() {
    let start = || Mock::start(|_| answer(200, r#"{"access_token": "t"}"#));
    let (api, other) = (start().await, start().await);
    for (tokens, has) in [(&api, true), (&other, false)] {
        with_tokens(&api, tokens)
            .send(&Context::default(), &look("/x"), &Secrets::default())
            .await
            .unwrap();
        assert_eq!(tokens.calls()[0].headers.contains_key("x-gate"), has);
    }
}

#[tokio::test]
async fn a_token_that_ends_in_the_queue_is_not_sent() {
    let tokens = Mock::start(|call| {
        answer(
            200,
            format!(r#"{{"access_token": "t{}", "expires_in": 1}}"#, call.before),
        )
    })
    .await;
    let api =
        Mock::start(|call| answer(200, "").after(if call.before == 0 { 1000 } else { 0 })).await;
    let client = with_tokens(&api, &tokens);
    let (context, request, secrets) = (Context::default(), look("/x"), Secrets::default());
    let send = || client.send(&context, &request, &secrets);
    tokio::try_join!(send(), send()).unwrap();
    assert_ne!(api.calls()[1].headers["authorization"], "Bearer t0");
}

/// The status of a request without a body, or its error.
async fn status(mock: &Mock, method: Method, path: &str) -> Result<u16, Failure> {
    let request = Request {
        method,
        repeatable: method != Method::Post,
        ..look(path)
    };
    let client = mock::client(&mock.address, None).await;
    let response = client
        .send(&Context::default(), &request, &Secrets::default())
        .await;
    response.map(|response| response.status)
}

#[tokio::test]
async fn an_empty_write_has_a_content_length() {
    let mock = Mock::start(|_| answer(204, "")).await;
    for method in [Method::Post, Method::Put, Method::Patch, Method::Get] {
        status(&mock, method, "/x").await.unwrap();
        let length = mock.calls().pop().unwrap().headers.remove("content-length");
        assert_eq!(length, (method != Method::Get).then(|| 0.into()));
    }
}

#[tokio::test]
async fn a_post_is_retried_after_a_rate_limit_or_408() {
    for (first, expected) in [
        (answer(408, ""), 201),
        (answer(403, "").header("retry-after", "0"), 201),
        (answer(403, "").header("ratelimit", "a;r=0;t=0"), 201),
        (answer(403, "").header("ratelimit", "a;r=7;t=0"), 403),
        (answer(403, ""), 403),
    ] {
        let mock = Mock::start(move |call| match call.before {
            0 => first.clone(),
            _ => answer(201, ""),
        })
        .await;
        assert_eq!(status(&mock, Method::Post, "/x").await, Ok(expected));
    }
}

#[tokio::test]
async fn a_rate_limit_uses_up_retries_only_while_no_request_succeeds() {
    let shared = Arc::new(std::sync::OnceLock::<Arc<Client>>::new());
    let others = shared.clone();
    let mock = Mock::start(move |call| {
        others
            .get()
            .unwrap()
            .successes
            .fetch_add((call.before < 6).into(), Ordering::Relaxed);
        answer(429, "")
    })
    .await;
    let client = mock::client(&mock.address, None).await;
    shared.set(client.clone()).unwrap();
    let response = client
        .send(&Context::default(), &look("/x"), &Secrets::default())
        .await;
    assert_eq!((response.unwrap().status, mock.lines().len()), (429, 9));
}

#[tokio::test]
async fn see_other_confirms_a_write_and_never_repeats_it() {
    for (method, location, expected) in [
        (Method::Put, "/cups/7", Some(204)),
        (Method::Delete, "/cups", Some(204)),
        (Method::Post, "/cups/7/8", Some(201)),
        (Method::Post, "/mugs/1", Some(200)),
        (Method::Patch, "/jobs/1", Some(200)),
        (Method::Delete, "/cups/7", None),
        (Method::Delete, "/login?next=cups", None),
        (Method::Delete, "/", None),
        (Method::Put, "/down", None),
    ] {
        let mock = Mock::start(move |call| match call.line.strip_prefix("GET ") {
            None => answer(303, "").header("location", location),
            Some("/") => answer(200, "<html>"),
            Some("/down") => answer(503, ""),
            Some(_) => answer(200, "{}"),
        })
        .await;
        assert_eq!(
            status(&mock, method, "/cups/7").await.ok(),
            expected,
            "{method:?} {location}"
        );
        assert!(mock.lines()[1..].iter().all(|line| line.starts_with("GET")));
    }
}
