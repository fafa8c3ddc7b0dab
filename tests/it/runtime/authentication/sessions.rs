//! A login is a request with named inputs and outputs.

use super::*;

const COOKIE: &str = "sid=s3ss10n-value";

/// Logs in with every kind of output, and serves one widget.
fn with_session(request: &Request, log: &Log) -> Response {
    match request.line.contains("/login") {
        true => response(200, r#"{"data": {"csrf": "csrf-value", "user": 7}}"#)
            .header("set-cookie", format!("{COOKIE}; Path=/; HttpOnly"))
            .header("x-pass", "pass-value"),
        false => one_widget(request, log),
    }
}

async fn start(
    version: u8,
    provider: &str,
    script: Script,
    mut block: Json,
) -> (Core, FakeApi, Result<(), Failure>) {
    let api = FakeApi::with_log(script);
    block["endpoint"] = json!(api.url);
    let document = document(json!({"type": "http", "scheme": "bearer"}));
    let mapping = format!("version: {version}\nprovider: {{{provider}}}");
    let mut core = core(&document, &mapping, None).await;
    let created = create(&mut core, block).await;
    (core, api, created)
}

/// The login and the create of a provider whose `auth` entry has `keys`.
async fn requests(version: u8, keys: &str, block: Json) -> [Request; 2] {
    let provider = format!("auth: {{login: {{undocumented: true, {keys}}}}}");
    let (_, api, created) = start(version, &provider, with_session, block).await;
    created.unwrap();
    let all = api.take_requests().into_iter();
    let mut all = all.filter(|request| (request.method(), request.path()) != ("GET", "/widgets"));
    [all.next(), all.next()].map(|request| request.expect("a request"))
}

fn user() -> Json {
    json!({"username": "ada", "password": "pass word"})
}

#[tokio::test]
async fn a_cookie_goes_back_without_its_attributes() {
    for keys in [
        "token: 'cookie:sid'",
        "token: 'cookie:*'",
        "outputs: {session: {from: 'cookie:sid'}}",
    ] {
        for version in [5, 7] {
            let [login, create] =
                requests(version, &format!("call: POST /login, {keys}"), user()).await;
            assert_eq!(login.json(), user());
            assert_eq!(
                (create.header("cookie"), create.header("authorization")),
                (COOKIE, ""),
                "{keys}"
            );
        }
    }
}

#[tokio::test]
async fn each_output_has_its_own_source_and_place() {
    let keys = "call: POST /login, token: 'header:X-Pass', outputs: {session: 'cookie:sid', csrf: data.csrf, user: /data/user}, \
        send: {headers: {X-CSRF: 'Token {csrf}'}, query: {user: '{user}'}}";
    let [_, create] = requests(7, keys, user()).await;
    assert_eq!(create.line, "POST /widgets?user=7");
    let sent = ["cookie", "x-csrf", "authorization"].map(|name| create.header(name));
    assert_eq!(sent, [COOKIE, "Token csrf-value", "Bearer pass-value"]);
}

#[tokio::test]
async fn the_inputs_are_the_placeholders_of_the_request() {
    let key = || json!({"access_key": "a key/1"});
    let keys = "token: 'cookie:sid', call: POST /login, headers: {X-Key: 'Key {access_key}'}";
    let [login, _] = requests(6, keys, key()).await;
    assert_eq!(login.header("x-key"), "Key a key/1");
    assert_eq!((login.header("content-length"), &*login.body), ("0", ""));
    let [login, _] = requests(6, &format!("{keys}, body: {{}}"), key()).await;
    assert_eq!(login.json(), json!({}));

    let keys = "token: 'cookie:sid', call: GET /login, query: {key: '{access_key}', format: json}";
    let [login, _] = requests(7, keys, key()).await;
    assert_eq!(
        (&*login.line, &*login.body),
        ("GET /login?format=json&key=a+key%2F1", "")
    );

    let keys = "token: 'cookie:sid', call: 'PUT /login/{username}', form: true, body: {secret: '{password}'}";
    let [login, _] = requests(7, keys, json!({"username": "a/b", "password": "pw"})).await;
    assert_eq!(
        (&*login.line, &*login.body),
        ("PUT /login/a%2Fb", "secret=pw")
    );

    let keys = "token: 'cookie:sid', call: POST /login, basic: '{key_id}:{key_secret}'";
    let [login, _] = requests(7, keys, json!({"key_id": "a", "key_secret": "b"})).await;
    assert_eq!(login.header("authorization"), "Basic YTpi");
}

#[tokio::test]
async fn a_login_with_only_a_key_needs_no_user() {
    let provider = "arguments: {access_key: {}, site: {sensitive: false}}, auth: {login: {call: POST /login, \
        undocumented: true, token: /data/csrf, body: {key: '{access_key}', site: '{site}'}}}";
    let block = json!({"access_key": "k-123456"});
    let (_, api, created) = start(7, provider, with_session, block).await;
    created.unwrap();
    assert_eq!(api.take_requests()[0].json(), json!({"key": "k-123456"}));
}

#[tokio::test]
async fn a_missing_input_is_named() {
    let provider = "auth: {login: {call: POST /login, undocumented: true, token: 'cookie:sid', query: {tenant: '{tenant}'}, \
        body: {user: '{username}', secret: '{password}'}}}";
    let (_, api, created) = start(7, provider, with_session, user()).await;
    assert_fails(created, &["incomplete", "`tenant`", "ACME_TENANT"]);
    assert!(api.take_requests().is_empty());
}

#[tokio::test]
async fn a_session_is_renewed_after_the_statuses_that_mean_its_end() {
    fn ends_once(request: &Request, log: &Log) -> Response {
        let logins = log
            .0
            .iter()
            .filter(|earlier| earlier.line.contains("/login"));
        match request.line.contains("/login") || logins.count() > 1 {
            true => with_session(request, log),
            false => response(403, r#"{"message": "s3ss10n-value has expired"}"#),
        }
    }
    for (version, keys, is_renewed) in [
        (7, "token: /data/csrf", true),
        (7, "token: 'cookie:sid'", true),
        (7, "token: 'cookie:sid', expired: [419]", false),
    ] {
        let provider =
            format!("auth: {{login: {{call: POST /login, undocumented: true, {keys}}}}}");
        let (_, _, created) = start(version, &provider, ends_once, user()).await;
        assert_eq!(created.is_ok(), is_renewed, "{version} {keys}");
        if let (Err(failure), true) = (created, keys.contains("cookie")) {
            assert!(!failure.to_string().contains("s3ss10n"), "{failure}");
        }
    }
}

#[tokio::test]
async fn a_login_that_redirects_gives_its_cookie_and_is_not_followed() {
    fn redirects(request: &Request, log: &Log) -> Response {
        match request.line.contains("/login") {
            true => response(302, "")
                .header("location", "/start")
                .header("set-cookie", COOKIE),
            false => one_widget(request, log),
        }
    }
    let provider = "auth: {login: {call: POST /login, undocumented: true, token: 'cookie:sid'}}";
    let (_, api, created) = start(7, provider, redirects, user()).await;
    created.unwrap();
    let next = api.take_requests().remove(1);
    assert_eq!(
        (&*next.line, next.header("cookie")),
        ("GET /widgets", COOKIE)
    );
}

#[test]
fn an_entry_that_cannot_be_carried_out_is_an_error() {
    for (keys, message) in [
        ("call: GET /login", "sends no credential"),
        ("call: GET /login, body: {a: '{key}'}", "a GET has no body"),
        ("call: HEAD /login", "is not a request"),
        (
            "call: POST /login, body: {kind: guest}",
            "sends no credential",
        ),
        (
            "call: POST /login, body: {key: '{token}'}",
            "already a credential",
        ),
        (
            "call: POST /login, body: '{key}', form: true",
            "must be an object",
        ),
        (
            "call: POST /login, outputs: {csrf: csrf}",
            "no request sends the output `csrf`",
        ),
        (
            "call: POST /login, token: a, outputs: {token: b}",
            "a name of its own",
        ),
        (
            "call: POST /login, token: 'cookie:*', to: bearer",
            "is not one value",
        ),
        (
            "call: POST /login, outputs: {a: 'cookie:a'}, to: bearer",
            "apply to `token`",
        ),
        (
            "call: POST /login, token: {pattern: '('}",
            "not a regular expression",
        ),
        ("call: POST /login, basic: '{key}'", "with a colon"),
        (
            "call: POST /login, expired: [200]",
            "the session has expired",
        ),
        (
            "call: POST /login, logout: 'DELETE /login/{id}'",
            "neither takes nor returns",
        ),
        (
            "call: POST /login, steps: [POST /login]",
            "move `call` into a step",
        ),
        (
            "steps: [POST /a, POST /b]",
            "no single request for its credentials",
        ),
        (
            "steps: ['GET /a/{b}', {call: POST /b, outputs: {b: 'cookie:b'}}]",
            "only a later step",
        ),
    ] {
        let mapping = format!("provider: {{auth: {{login: {{undocumented: true, {keys}}}}}}}");
        let messages = widgets::messages(
            &document(json!({"type": "http", "scheme": "bearer"})),
            &mapping,
        );
        assert!(messages.contains(message), "{keys}: {messages}");
    }
}

#[test]
fn an_oauth_entry_corrects_the_documented_flow() {
    let flows = json!({"clientCredentials": {"tokenUrl": "/token", "scopes": {}}});
    let document = document(json!({"type": "oauth2", "flows": flows}));
    let mapping = "provider: {auth: {oauth: {flow: client_credentials, token_url: /token, fields: {audience: api}}}}";
    let schemes = model(&document, mapping).0.authentication;
    let names = Vec::from_iter(schemes.iter().map(|scheme| scheme.name()));
    assert_eq!(names, ["token", "client_id"]);
}
