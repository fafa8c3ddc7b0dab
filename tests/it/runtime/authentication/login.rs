//! A login sends the username and the password where its operation asks for them.

use super::*;

/// `me:p@ss word`, which is not form-encoded like an OAuth client's secret.
const PAIR: &str = "bWU6cEBzcyB3b3Jk";

/// Creates a widget after a login, and returns the result and the first request.
async fn log_in(
    mut operation: Json,
    entry: &str,
    script: Script,
) -> (Result<(), Failure>, Request) {
    let mut document = document(json!({"type": "http", "scheme": "bearer"}));
    document["components"]["securitySchemes"]["basic"] = json!({"type": "http", "scheme": "basic"});
    document["security"] = json!([{"main": []}, {"basic": []}]);
    operation["responses"] = json!({"200": {"description": "A token."}});
    document["paths"]["/token"] = json!({"post": operation});
    let mapping = format!(
        "provider: {{auth: {{basic: {{scheme: basic, ignore: true}}, login: {{call: POST /token, {entry}}}}}}}"
    );
    let api = FakeApi::with_log(script);
    let block = json!({"endpoint": api.url, "username": "me", "password": "p@ss word"});
    let result = create(&mut core(&document, &mapping, None).await, block).await;
    (result, api.take_requests().remove(0))
}

fn basic() -> Json {
    json!({"security": [{"basic": []}]})
}

fn basic_with_body(property: &str) -> Json {
    let mut operation = basic();
    let schema = json!({"properties": {property: {"type": "string"}}});
    operation["requestBody"] = json!({"content": {"application/json": {"schema": schema}}});
    operation
}

#[tokio::test]
async fn the_credentials_follow_the_operation() {
    let header = &*format!("Basic {PAIR}");
    let both = json!({"username": "me", "password": "p@ss word"});
    for (operation, entry, authorization, body) in [
        (basic(), "", header, &json!({})),
        (
            basic_with_body("ttl"),
            "fields: {ttl: 1h}",
            header,
            &json!({"ttl": "1h"}),
        ),
        (json!({}), "", header, &both),
        (json!({"security": []}), "", "", &both),
        (basic_with_body("password"), "", "", &both),
        (basic(), "names: {username: username}", "", &both),
    ] {
        let (result, login) = log_in(operation.clone(), entry, one_widget).await;
        result.unwrap();
        assert_eq!(login.header("authorization"), authorization, "{operation}");
        assert_eq!(login.json(), *body, "{operation}");
    }
}

#[tokio::test]
async fn an_error_does_not_repeat_the_header() {
    let echo: Script = |request, _| {
        let message = format!("refused {}", request.header("authorization"));
        Response::new(401, json!({"message": message}))
    };
    let text = assert_fails(log_in(basic(), "", echo).await.0, &["refused"]);
    assert!(!text.contains(PAIR), "{text}");
}
