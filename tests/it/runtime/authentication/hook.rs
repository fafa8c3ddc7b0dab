//! The `before_request` hook.

use super::*;
use tfsdk_rest::hooks::{Attempt, Outcome};

const MAPPING: &str = "
provider: {hooks: [before_request], arguments: {secret_key: {}, region: {sensitive: false}}}
";

fn key_in_query() -> Json {
    document(json!({"type": "apiKey", "in": "query", "name": "key"}))
}

/// Describes the attempt in a header, for the server to compare with what arrives.
fn describe(attempt: &mut Attempt<'_>) -> Outcome {
    assert_eq!(attempt.header("X-Seen"), None);
    let seen = json!([
        format!("{} {}", attempt.method(), attempt.target()),
        attempt.host(),
        attempt.header("Content-Type").unwrap_or_default(),
        attempt.header("User-Agent"),
        String::from_utf8_lossy(attempt.body()),
    ]);
    attempt.set_header("X-Seen", &seen.to_string())
}

fn eventful(request: &Request, earlier: &Log) -> Response {
    let pending = STORED.replace("ready", "pending");
    match request
        .line
        .replace("key=k1", "")
        .trim_end_matches(['?', '&'])
    {
        "GET /widgets" if earlier.0.is_empty() => response(200, "[]"),
        "POST /widgets" if earlier.0.len() == 1 => response(429, "{}").header("retry-after", "0"),
        "POST /widgets" => response(307, "").header("location", "/widgets?again"),
        "POST /widgets?again" => response(201, &pending),
        "GET /widgets/1" if earlier.0.len() < 5 => response(200, &pending),
        "GET /widgets/1" => response(200, STORED),
        "GET /widgets" => {
            let next = "</widgets?page=2>; rel=next";
            response(200, &format!("[{STORED}]")).header("link", next)
        }
        _ => response(200, "[]"),
    }
}

#[tokio::test]
async fn it_sees_retries_redirects_polls_pages_and_multipart_bodies_as_they_are_sent() {
    let mut document = key_in_query();
    let content = &mut document["paths"]["/widgets"]["post"]["requestBody"]["content"];
    *content = json!({"multipart/form-data": content["application/json"]});
    let stored = json!({"id": "string", "name": "string", "status": "string"});
    document["paths"]["/widgets/{id}"]["get"]["responses"]["200"] = widgets::body(&stored);
    let wait = "resources: {widget: {wait: {field: status, done: [ready], every: 10ms}}}";
    let mut core = core(&document, &format!("{MAPPING}{wait}"), Some(describe)).await;
    let server = FakeApi::with_log(eventful);
    let url = &server.url;
    let block = json!({"endpoint": url, "api_key": "k1"});
    create(&mut core, block).await.unwrap();
    let listed = core.read_data_source("acme_widgets", json!({})).await;
    listed.unwrap();
    let received = server.take_requests();
    for one in &received {
        let [host, media, agent] = ["host", "content-type", "user-agent"].map(|at| one.header(at));
        let arrived = json!([one.line, host, media, agent, one.body]);
        assert_eq!(one.header("x-seen"), arrived.to_string());
    }
    let count = |line: &str| received.iter().filter(|one| one.line == line).count();
    assert_eq!(count("POST /widgets?key=k1"), 2, "{received:#?}");
    assert_eq!(count("POST /widgets?again&key=k1"), 1);
    assert!(count("GET /widgets/1?key=k1") >= 2);
    assert_eq!(count("GET /widgets?page=2&key=k1"), 1);
    assert!(received[1].header("content-type").starts_with("multipart/"));
}

#[tokio::test]
async fn it_can_change_the_method_url_headers_and_body() {
    let tunnel: BeforeRequest = |attempt| {
        let body = format!("{} {}", attempt.method(), attempt.argument("region")?);
        attempt.set_body(body);
        attempt.set_method("PUT")?;
        attempt.remove_header("Accept");
        attempt.set_url(&format!("/tunnel{}", attempt.target()))
    };
    let mut core = core(&key_in_query(), MAPPING, Some(tunnel)).await;
    let server = FakeApi::with_log(one_widget);
    let url = &server.url;
    let block = json!({"endpoint": url, "region": "eu"});
    create(&mut core, block).await.unwrap();
    let received = server.take_requests();
    assert_eq!(received[0].body, "GET eu");
    let create = &received[1];
    assert_eq!(create.line, "PUT /tunnel/widgets");
    assert_eq!(create.body, "POST eu");
    assert_ne!(create.header("accept"), "application/json");
}

#[tokio::test]
async fn its_error_stops_the_request_and_shows_no_secret() {
    let hooks: [(BeforeRequest, &str); 6] = [
        (
            |one| Err(format!("bad key {}", one.argument("secret_key")?)),
            "bad key",
        ),
        (|one| one.argument("region").map(drop), "ACME_REGION"),
        (
            |one| one.optional_argument("zone").map(drop),
            "does not declare",
        ),
        (|one| one.set_url("http://127.0.0.1:1/"), "another host"),
        (|one| one.set_header("Host", "a"), "not allowed"),
        (|one| one.set_header("X-A", "a\r\nb"), "not allowed"),
    ];
    let server = FakeApi::with_log(one_widget);
    let url = &server.url;
    for (hook, expected) in hooks {
        let mut core = core(&key_in_query(), MAPPING, Some(hook)).await;
        let result = create(
            &mut core,
            json!({"endpoint": url, "secret_key": "hunter22"}),
        )
        .await;
        let text = assert_fails(result, &[expected, "POST /widgets was not sent"]);
        assert!(!text.contains("hunter22"), "{text}");
    }
    assert!(server.take_requests().is_empty());
}

#[tokio::test]
async fn a_401_names_the_arguments_and_masks_an_echoed_secret() {
    let sign: BeforeRequest = |one| one.set_header("X-Key", one.argument("secret_key")?);
    let url = FakeApi::with_log(|request, _| {
        let message = format!("unknown key {}", request.header("x-key"));
        response(401, &json!({"message": message}).to_string())
    })
    .url;
    let mut core = core(&key_in_query(), MAPPING, Some(sign)).await;
    let result = create(
        &mut core,
        json!({"endpoint": url, "secret_key": "hunter22"}),
    )
    .await;
    let text = assert_fails(
        result,
        &["unknown key", "used `secret_key` in the provider"],
    );
    assert!(!text.contains("hunter22"), "{text}");
}
