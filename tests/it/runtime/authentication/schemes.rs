//! The attributes, warnings and Cargo features that security schemes lead to.

use super::*;
use generator::view::Sdk;

const HOOK: &str = "provider: {hooks: [before_request]}";
const OF_EVERY_PROVIDER: [&str; 2] = ["endpoint", "ca_certificate"];

#[test]
fn each_scheme_has_attributes_or_a_warning_that_names_the_fix() {
    let http = |scheme: &str| json!({"type": "http", "scheme": scheme});
    let sigv4 = json!({"type": "apiKey", "in": "header", "name": "Authorization",
        "x-amazon-apigateway-authtype": "awsSigv4"});
    let signature = json!({"type": "apiKey", "in": "header", "name": "X-Signature"});
    let open_id = json!({"type": "openIdConnect", "openIdConnectUrl": "https://login.example"});
    let entry = |entry: &str| format!("provider: {{auth: {{{entry}}}}}");
    let discovered = "client_id client_secret discovery_url oidc_token oidc_token_file token_url";
    for (scheme, mapping, attributes, warning) in [
        (sigv4.clone(), "", "", "hooks: [before_request]"),
        (
            sigv4.clone(),
            &entry("token: {}"),
            "token",
            "Signature Version 4",
        ),
        (sigv4, HOOK, "", ""),
        (signature.clone(), "", "api_key", "hooks: [before_request]"),
        (signature.clone(), &entry("key: {scheme: main}"), "key", ""),
        (signature, HOOK, "", ""),
        (http("negotiate"), "", "", "hooks: [before_request]"),
        (http("hoba"), HOOK, "", ""),
        (http("digest"), "", "password username", ""),
        (
            http("digest"),
            &entry("a: {scheme: main, digest: true}"),
            "password username",
            "",
        ),
        (http("digest"), &entry("token: {scheme: main}"), "token", ""),
        (
            json!({"type": "mutualTLS"}),
            "",
            "client_certificate client_key",
            "",
        ),
        (open_id.clone(), "", &format!("{discovered} token"), ""),
        (
            open_id,
            &entry("a: {scheme: main, flow: client_credentials}"),
            discovered,
            "",
        ),
    ] {
        let (model, messages) = model(&document(scheme.clone()), mapping);
        let sorted = |names: Vec<&str>| {
            std::collections::BTreeSet::from_iter(names.into_iter().map(str::to_owned))
        };
        let found = model.settings().into_iter().map(|one| one.name);
        let expected = attributes.split_whitespace().chain(OF_EVERY_PROVIDER);
        assert_eq!(
            sorted(found.collect()),
            sorted(expected.collect()),
            "{scheme} {mapping}"
        );
        let warns = messages.contains("security scheme");
        assert_eq!(warns, !warning.is_empty(), "{scheme} {mapping}: {messages}");
        assert!(messages.contains(warning), "{scheme} {mapping}: {messages}");
    }
}

#[test]
fn a_key_beside_a_signature_is_still_required() {
    let mut document = document(json!({"type": "http", "scheme": "hoba"}));
    let schemes = &mut document["components"]["securitySchemes"];
    schemes["key"] = json!({"type": "apiKey", "in": "header", "name": "X-Key"});
    schemes["unused"] = json!({"type": "http", "scheme": "bearer"});
    document["security"] = json!([{"main": [], "key": []}]);
    assert_eq!(model(&document, HOOK).0.signing, [["api_key"]]);
}

#[test]
fn only_digest_enables_a_feature_of_the_sdk() {
    for (scheme, dependency) in [
        ("basic", r#"tfsdk-rest = "1""#),
        (
            "digest",
            r#"tfsdk-rest = { version = "1", features = ["digest"] }"#,
        ),
    ] {
        let model = model(&document(json!({"type": "http", "scheme": scheme})), "").0;
        let sdk = Sdk::Version("1".to_owned());
        let manifest = generator::view::Crate::new(&model, &sdk)
            .provider()
            .manifest;
        assert_eq!(manifest.sdk, dependency);
    }
}

#[tokio::test]
async fn an_empty_part_of_basic_credentials_and_a_quoted_cookie_are_sent() {
    let basic = json!({"type": "http", "scheme": "basic"});
    let cookie = json!({"type": "apiKey", "in": "cookie", "name": "sid"});
    for (scheme, mut block, header, sent) in [
        (
            &basic,
            json!({"username": "key", "password": ""}),
            "authorization",
            "Basic a2V5Og==",
        ),
        (
            &basic,
            json!({"username": "", "password": "key"}),
            "authorization",
            "Basic OmtleQ==",
        ),
        (
            &cookie,
            json!({"api_key": "\"2|a=\""}),
            "cookie",
            "sid=\"2|a=\"",
        ),
    ] {
        let server = FakeApi::with_log(one_widget);
        block["endpoint"] = json!(server.url);
        create(&mut core(&document(scheme.clone()), "", None).await, block)
            .await
            .unwrap();
        assert_eq!(server.take_requests()[0].header(header), sent);
    }
}
