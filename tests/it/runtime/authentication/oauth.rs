//! OpenID Connect discovery and `private_key_jwt`.

use super::*;
use tests::real_server::RealServer;

const KEY_MAPPING: &str = "provider: {auth: {client: {scheme: main, client_in: private_key_jwt}}}";

fn open_id(url: &str) -> Json {
    let mut document = document(json!({"type": "openIdConnect", "openIdConnectUrl": url}));
    document["security"] = json!([{"main": ["openid", "widgets"]}]);
    document
}

/// The issuer `/realm` takes client secrets in the body. `/other` claims to be that issuer.
fn issuer(request: &Request, earlier: &Log) -> Response {
    if !request.line.ends_with("/.well-known/openid-configuration") {
        return one_widget(request, earlier);
    }
    let issuer = format!("http://{}/realm", request.header("host"));
    let metadata = json!({
        "issuer": issuer, "token_endpoint": format!("{issuer}/token"),
        "token_endpoint_auth_methods_supported": ["client_secret_post"],
    });
    response(200, &metadata.to_string())
}

fn client(url: &str) -> Json {
    json!({"endpoint": url, "client_id": "me", "client_secret": "hunter22"})
}

#[tokio::test]
async fn the_token_endpoint_is_discovered_once() {
    let server = FakeApi::with_log(issuer);
    let url = &server.url;
    let document = open_id("/realm/.well-known/openid-configuration");
    let mut core = core(&document, "", None).await;
    create(&mut core, client(url)).await.unwrap();
    core.refresh(WIDGET).await.unwrap();
    let received = server.take_requests();
    assert_eq!(received[0].header("authorization"), "");
    assert_eq!(received[1].line, "POST /realm/token");
    let form = "grant_type=client_credentials&scope=widgets&client_id=me&client_secret=hunter22";
    assert_eq!(received[1].body, form);
    assert!(received.len() > 3);
    for one in &received[2..] {
        assert_eq!(one.header("authorization"), "Bearer issued");
    }
}

#[tokio::test]
async fn another_issuer_gets_no_credentials_and_token_url_skips_discovery() {
    let server = FakeApi::with_log(issuer);
    let url = &server.url;
    let mut block = client(url);
    let result = create(&mut core(&open_id("/other"), "", None).await, block.clone()).await;
    assert_fails(
        result,
        &["returned the issuer", "/other", "set `token_url`"],
    );
    assert!(
        server
            .take_requests()
            .iter()
            .all(|one| one.line.starts_with("GET /other/"))
    );
    block["token_url"] = "/token".into();
    let mut core = core(&open_id("/other"), "", None).await;
    create(&mut core, block).await.unwrap();
    assert_eq!(server.take_requests()[0].line, "POST /token");
}

#[tokio::test]
async fn a_custom_endpoint_does_not_use_the_documents_issuer() {
    let server = FakeApi::with_log(issuer);
    let url = &server.url;
    let mut core = core(&open_id(&format!("{url}/realm")), "", None).await;
    assert_fails(
        create(&mut core, client(url)).await,
        &["ACME_DISCOVERY_URL"],
    );
    assert!(server.take_requests().is_empty());
}

#[tokio::test]
async fn an_invalid_private_key_is_reported_and_not_sent() {
    let server = FakeApi::with_log(issuer);
    let url = &server.url;
    let pem = "-----BEGIN PRIVATE KEY-----\nhunter22\n-----END PRIVATE KEY-----\n";
    for (key, expected) in [
        ("hunter22", "neither PEM"),
        (pem, "not a supported private key"),
    ] {
        let mut core = core(&open_id("/realm"), KEY_MAPPING, None).await;
        let block = json!({"endpoint": url, "client_id": "me", "private_key": key});
        let text = assert_fails(create(&mut core, block).await, &[expected]);
        assert!(!text.contains("hunter22"), "{text}");
    }
    assert!(server.take_requests().is_empty());
}

#[tokio::test]
#[ignore = "needs PyJWT"]
async fn pyjwt_verifies_the_assertion_of_each_key_type() {
    let backend = FakeApi::rest();
    let server = RealServer::start("verifier", &[("BACKEND", &backend.url)]);
    let block = |key: &str, id: &str| {
        json!({
            "endpoint": server.url() + "/oidc", "client_id": "a \"client\"", "private_key_id": id,
            "private_key": server.folder().join(format!("{key}.pem")),
        })
    };
    let document = open_id("/issuer");
    for algorithm in ["RS256", "ES256", "ES384", "EdDSA"] {
        let mut core = core(&document, KEY_MAPPING, None).await;
        create(&mut core, block(algorithm, algorithm))
            .await
            .unwrap();
        finish(&mut core).await;
    }
    let mut core = core(&document, KEY_MAPPING, None).await;
    let result = create(&mut core, block("ES256", "RS256")).await;
    assert_fails(result, &["401", "`private_key` in the provider block"]);
}

#[tokio::test]
async fn an_assertion_names_the_issuer_before_the_token_url() {
    use base64::Engine as _;
    fn audience(request: &Request) -> Option<String> {
        let claims = request
            .body
            .split_once("client_assertion=")?
            .1
            .split('.')
            .nth(1)?;
        let claims = base64::engine::general_purpose::URL_SAFE_NO_PAD
            .decode(claims)
            .ok()?;
        Some(
            serde_json::from_slice::<Json>(&claims).ok()?["aud"]
                .as_str()?
                .to_owned(),
        )
    }
    fn wants_its_url(request: &Request, earlier: &Log) -> Response {
        match audience(request).is_some_and(|one| !one.ends_with("/token")) {
            true => response(401, r#"{"error": "invalid_client"}"#),
            false => issuer(request, earlier),
        }
    }
    // An Ed25519 key in PKCS #8 whose seed is all zeros.
    let key = format!(
        "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEI{}\n-----END PRIVATE KEY-----\n",
        "A".repeat(43)
    );
    for (script, paths) in [
        (issuer as Script, &["/realm"][..]),
        (wants_its_url, &["/realm", "/realm/token"]),
    ] {
        let server = FakeApi::with_log(script);
        let url = &server.url;
        let mut core = core(&open_id("/realm"), KEY_MAPPING, None).await;
        let block = json!({"endpoint": url, "client_id": "me", "private_key": key});
        create(&mut core, block).await.unwrap();
        let audiences = Vec::from_iter(server.take_requests().iter().filter_map(audience));
        assert_eq!(
            audiences,
            Vec::from_iter(paths.iter().map(|path| format!("{url}{path}")))
        );
    }
}
