//! The body of a token request may be nested, and have values of the provider block.

use super::*;

/// The first request of a provider with the keys `provider`, whose login takes `request`.
async fn token_request(version: u8, provider: &str, request: Json, mut block: Json) -> Request {
    let mut document = document(json!({"type": "http", "scheme": "bearer"}));
    document["servers"] = json!([{"url": "https://{region}.acme.example", "variables": {"region": {"default": "eu"}}}]);
    document["paths"]["/token"] = json!({"post": {"requestBody": widgets::body(&request), "responses": {"200": {"description": ""}}}});
    let api = FakeApi::with_log(one_widget);
    block["endpoint"] = json!(api.url);
    let mut core = core(
        &document,
        &format!("version: {version}\nprovider: {{{provider}}}"),
        None,
    )
    .await;
    create(&mut core, block).await.unwrap();
    api.take_requests().remove(0)
}

#[tokio::test]
async fn a_dotted_name_is_a_path_unless_the_login_has_that_property() {
    let provider = "auth: {login: {call: POST /token, names: {username: user.name, password: pass}, fields: {user.realm: north}}}";
    let nested = json!({"user": {"name": "me", "realm": "north"}, "pass": "pw"});
    let flat = json!({"user.name": "me", "user.realm": "north", "pass": "pw"});
    for (version, request, body) in [
        (
            5,
            json!({"user": {"name": "string", "realm": "string"}}),
            &nested,
        ),
        (
            6,
            json!({"user.name": "string", "user.realm": "string"}),
            &flat,
        ),
        (5, json!({}), &flat),
        (6, json!({}), &nested),
    ] {
        let block = json!({"username": "me", "password": "pw"});
        assert_eq!(
            token_request(version, provider, request, block)
                .await
                .json(),
            *body,
            "{version}"
        );
    }
}

#[tokio::test]
async fn a_template_takes_arguments_and_variables_and_omits_what_is_unset() {
    let provider = "arguments: {domain: {sensitive: false}, project: {}}, auth: {login: {call: POST /token, body: \
        {methods: [password], ttl: 60, user: {name: '{domain}/{username}', password: '{password}', at: '{region}'}, \
        scope: {project: {id: '{project}'}}}}}";
    let block = json!({"username": "me", "password": "\"{domain}", "domain": "ops"});
    let user = json!({"name": "ops/me", "password": "\"{domain}", "at": "eu"});
    let sent = token_request(5, provider, json!({}), block).await.json();
    assert_eq!(
        sent,
        json!({"methods": ["password"], "ttl": 60, "user": user})
    );
}

#[tokio::test]
async fn a_template_has_an_empty_string_of_the_provider_block() {
    let provider = "arguments: {site: {sensitive: false}}, auth: {login: {call: POST /token, body: \
        {name: '{username}', password: '{password}', site: {url: '{site}'}}}}";
    let block = json!({"username": "me", "password": "pw", "site": ""});
    let sent = token_request(6, provider, json!({}), block).await.json();
    assert_eq!(sent["site"], json!({"url": ""}));
}

#[tokio::test]
async fn the_fields_of_a_grant_take_variables() {
    let provider = "auth: {oauth: {flow: client_credentials, token_url: /token, fields: {audience: 'api.{region}', other: '{x}'}}}";
    let block = json!({"client_id": "me", "client_secret": "pw", "region": "us"});
    let fields = token_request(5, provider, json!({}), block).await.form();
    for (name, value) in [("audience", "api.us"), ("other", "{x}")] {
        assert!(
            fields.contains(&(name.to_owned(), value.to_owned())),
            "{fields:?}"
        );
    }
}

#[tokio::test]
async fn a_scope_of_the_document_keeps_its_braces() {
    const SCOPE: &str = "regions/{region}/write";
    let flow = json!({"tokenUrl": "/token", "scopes": {SCOPE: ""}});
    let mut document = document(json!({"type": "oauth2", "flows": {"clientCredentials": flow}}));
    document["security"] = json!([{"main": [SCOPE]}]);
    document["servers"] = json!([{"url": "https://{region}.acme.example", "variables": {"region": {"default": "eu"}}}]);
    let written = format!("provider: {{auth: {{oauth: {{scheme: main, scopes: ['{SCOPE}']}}}}}}");
    for (keys, sent) in [("", SCOPE), (&written, "regions/eu/write")] {
        let api = FakeApi::with_log(one_widget);
        let mut core = core(&document, keys, None).await;
        let block = json!({"endpoint": api.url, "client_id": "me", "client_secret": "pw"});
        create(&mut core, block).await.unwrap();
        let fields = api.take_requests().remove(0).form();
        let scope = ("scope".to_owned(), sent.to_owned());
        assert!(fields.contains(&scope), "{keys}: {fields:?}");
    }
}
