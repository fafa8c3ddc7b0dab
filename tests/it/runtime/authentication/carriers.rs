//! `to` says how a credential is sent, and one that is never sent is refused.

use super::*;

fn schemes() -> [Json; 4] {
    let flow = json!({"tokenUrl": "/token", "scopes": {}});
    [
        json!({"type": "apiKey", "in": "header", "name": "X-Old"}),
        json!({"type": "http", "scheme": "basic"}),
        json!({"type": "http", "scheme": "bearer"}),
        json!({"type": "oauth2", "flows": {"clientCredentials": flow}}),
    ]
}

fn auth(entries: &str) -> String {
    format!("version: 4\nprovider: {{auth: {{{entries}}}}}")
}

/// All that the last request of a create has of a credential.
async fn sent(document: &Json, mapping: &str, mut block: Json) -> String {
    let recorder = FakeApi::with_log(one_widget);
    let url = &recorder.url;
    block["endpoint"] = json!(url);
    let mut core = core(document, mapping, None).await;
    create(&mut core, block).await.unwrap();
    let request = recorder.take_requests().pop().unwrap();
    let names = ["authorization", "cookie", "x-new", "x-old"].into_iter();
    let headers = names.filter(|name| !request.header(name).is_empty());
    let headers = headers.map(|name| format!("{name}: {}", request.header(name)));
    let query = request
        .line
        .split_once('?')
        .map(|(_, query)| query.to_owned());
    Vec::from_iter(headers.chain(query)).join(", ")
}

#[tokio::test]
async fn to_replaces_any_scheme_and_needs_none() {
    let mut without = document(Json::Null);
    without
        .as_object_mut()
        .unwrap()
        .retain(|key, _| key != "security" && key != "components");
    let documents = schemes().map(document);
    let named = documents.iter().map(|one| (one, "scheme: main, "));
    let unnamed = documents.iter().chain([&without]).map(|one| (one, ""));
    let key = json!({"api_key": "k3y-value"});
    let user = json!({"username": "a", "password": "b"});
    for (document, scheme) in named.chain(unnamed) {
        for (to, block, expected) in [
            ("to: 'cookie:session'", &key, "cookie: session=k3y-value"),
            (
                "to: 'header:X-New', prefix: 'Key '",
                &key,
                "x-new: Key k3y-value",
            ),
            ("to: 'query:key'", &key, "key=k3y-value"),
            ("to: bearer", &key, "authorization: Bearer k3y-value"),
            ("to: basic", &user, "authorization: Basic YTpi"),
        ] {
            let mapping = auth(&format!("api_key: {{{scheme}{to}}}"));
            assert_eq!(model(document, &mapping).1, "[]");
            assert_eq!(
                sent(document, &mapping, block.clone()).await,
                expected,
                "{mapping}"
            );
        }
    }
}

#[tokio::test]
async fn each_entry_without_a_scheme_is_sent_if_it_is_set() {
    let [document, ..] = schemes().map(document);
    let mapping = auth("old: {scheme: main}, session: {to: 'cookie:s'}, key: {to: 'header:X-New'}");
    for (block, expected) in [
        (
            json!({"old": "o", "session": "s", "key": "k"}),
            "cookie: s=s, x-new: k, x-old: o",
        ),
        (json!({"session": "s", "key": "k"}), "cookie: s=s, x-new: k"),
        (json!({"old": "o", "key": "k"}), "x-new: k, x-old: o"),
        (json!({"session": "s"}), "cookie: s=s"),
    ] {
        assert_eq!(sent(&document, &mapping, block).await, expected);
    }
    let rivals = auth("token: {to: bearer}, user: {to: basic}");
    let both = json!({"token": "t", "username": "a", "password": "b"});
    assert_eq!(
        sent(&document, &rivals, both).await,
        "authorization: Bearer t"
    );
}

#[tokio::test]
async fn operations_without_security_get_only_an_entry_without_a_scheme() {
    let [mut document, ..] = schemes().map(document);
    for item in document["paths"].as_object_mut().unwrap().values_mut() {
        let operations = item.as_object_mut().unwrap().values_mut();
        operations
            .filter(|one| one.is_object())
            .for_each(|one| one["security"] = json!([]));
    }
    let key = json!({"api_key": "k3y-value"});
    let found = sent(&document, &auth("api_key: {to: 'header:X-New'}"), key).await;
    assert_eq!(found, "x-new: k3y-value");
    let mapping = auth("api_key: {scheme: main, to: 'header:X-New'}");
    assert!(
        model(&document, &mapping)
            .1
            .contains("`api_key` is never sent")
    );
    let block = json!({"endpoint": "http://127.0.0.1:1", "api_key": "k3y-value"});
    let result = core(&document, &mapping, None).await.configure(block).await;
    assert_fails(
        result.map(drop),
        &["`api_key` is set, but no request", "Remove it"],
    );
}

#[tokio::test]
async fn a_fetched_token_goes_where_to_says() {
    let [.., oauth] = schemes().map(document);
    let mapping = auth("oauth: {scheme: main, flow: client_credentials, to: 'cookie:session'}");
    let client = json!({"client_id": "a", "client_secret": "b"});
    assert_eq!(
        sent(&oauth, &mapping, client).await,
        "cookie: session=issued"
    );
}

#[tokio::test]
async fn a_credential_that_no_request_sends_is_an_error_unless_another_is_set() {
    let [document, ..] = schemes().map(document);
    let mapping = auth("token: {}");
    assert!(
        model(&document, &mapping)
            .1
            .contains("`token` is never sent")
    );
    let recorder = FakeApi::with_log(one_widget);
    let url = &recorder.url;
    let mut core = core(&document, &mapping, None).await;
    let result = create(&mut core, json!({"endpoint": url, "token": "t0ken-value"})).await;
    let text = assert_fails(result, &["`token` is set, but no request", "Set `api_key`"]);
    assert!(!text.contains("t0ken-value") && recorder.take_requests().is_empty());
    let both = json!({"token": "t0ken-value", "api_key": "k3y-value"});
    assert_eq!(sent(&document, &mapping, both).await, "x-old: k3y-value");
}

#[tokio::test]
async fn a_credential_that_one_operation_takes_is_accepted() {
    let [mut document, ..] = schemes().map(document);
    document["components"]["securitySchemes"]["admin"] =
        json!({"type": "http", "scheme": "bearer"});
    document["paths"]["/widgets"]["post"]["security"] = json!([{"admin": []}]);
    let found = sent(&document, "version: 4", json!({"token": "t0ken-value"})).await;
    assert_eq!(found, "authorization: Bearer t0ken-value");
}
