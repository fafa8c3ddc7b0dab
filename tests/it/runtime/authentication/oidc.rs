//! `oidc_token` and `oidc_token_file`: a workload's identity token in place of a stored secret.

use super::*;
use tests::real_server::RealServer;

const TOKEN: &str = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJ3ZSJ9.c2ln";
const URN: &str = "urn:ietf:params:oauth";

fn oauth(url: &str) -> Json {
    document(
        json!({"type": "oauth2", "flows": {"clientCredentials": {"tokenUrl": url, "scopes": {}}}}),
    )
}

async fn with_flow(flow: &str) -> Core {
    let mapping = format!("provider: {{auth: {{client: {{scheme: main, flow: {flow}}}}}}}");
    core(&oauth("/token"), &mapping, None).await
}

#[tokio::test]
async fn each_flow_has_the_fields_of_its_rfc() {
    let client = json!({"client_id": "me", "client_secret": "hunter22"});
    let (basic, exchange) = (
        "Basic bWU6aHVudGVyMjI=",
        format!("{URN}:grant-type:token-exchange&subject_token={TOKEN}"),
    );
    for (flow, mut block, form, authorization) in [
        (
            "client_credentials",
            json!({"client_id": "me"}),
            format!(
                "client_credentials&client_assertion_type={URN}:client-assertion-type:jwt-bearer&client_assertion={TOKEN}&client_id=me"
            ),
            "",
        ),
        (
            "client_credentials",
            client.clone(),
            "client_credentials".to_owned(),
            basic,
        ),
        (
            "jwt_bearer, scopes: [a]",
            json!({}),
            format!("{URN}:grant-type:jwt-bearer&assertion={TOKEN}&scope=a"),
            "",
        ),
        (
            "token_exchange",
            client,
            format!("{exchange}&subject_token_type={URN}:token-type:jwt"),
            basic,
        ),
        (
            "token_exchange, fields: {subject_token_type: own}",
            json!({}),
            format!("{exchange}&subject_token_type=own"),
            "",
        ),
    ] {
        let server = FakeApi::with_log(one_widget);
        (block["endpoint"], block["oidc_token"]) = (json!(server.url), json!(TOKEN));
        create(&mut with_flow(flow).await, block).await.unwrap();
        let received = server.take_requests();
        assert_eq!(
            received[0].body,
            format!("grant_type={form}").replace(':', "%3A")
        );
        assert_eq!(received[0].header("authorization"), authorization);
        assert_eq!(received[1].header("authorization"), "Bearer issued");
    }
}

#[tokio::test]
async fn the_file_is_read_for_each_renewal_and_never_shown() {
    let (server, file) = (
        FakeApi::with_log(one_widget),
        tempfile::NamedTempFile::new().unwrap(),
    );
    std::fs::write(&file, format!("\u{feff}{TOKEN}\r\n")).unwrap();
    let mut core = core(&oauth("/token"), "", None).await;
    create(
        &mut core,
        json!({"endpoint": server.url, "oidc_token_file": file.path()}),
    )
    .await
    .unwrap();
    assert!(
        server.take_requests()[0]
            .body
            .ends_with(&format!("={TOKEN}"))
    );
    std::fs::write(&file, "rotated-token").unwrap();
    let refusal =
        r#"{"error": "invalid_client", "error_description": "rotated-token has expired"}"#;
    server
        .queue()
        .extend([response(401, "{}"), response(400, refusal)]);
    let before = core.state(WIDGET).cloned();
    let error = assert_fails(
        core.refresh(WIDGET).await.map(drop),
        &["`oidc_token_file`", "audience"],
    );
    assert!(!error.contains("rotated-token"), "{error}");
    assert!(server.take_requests()[1].body.ends_with("=rotated-token"));
    assert_eq!(core.state(WIDGET).cloned(), before);
}

#[tokio::test]
async fn a_wrong_argument_is_an_error_with_the_fix_before_any_request() {
    let (server, file) = (
        FakeApi::with_log(one_widget),
        tempfile::NamedTempFile::new().unwrap(),
    );
    std::fs::write(&file, json!({"value": TOKEN}).to_string()).unwrap();
    let default_host = format!("{}/token", server.url);
    for (url, mut block, part) in [
        (
            "/token",
            json!({"oidc_token_file": "missing.jwt"}),
            "\"missing.jwt\" cannot be read",
        ),
        (
            "/token",
            json!({"oidc_token_file": file.path()}),
            "holds only the token",
        ),
        (
            "/token",
            json!({"oidc_token_file": TOKEN}),
            "Set `oidc_token` instead",
        ),
        (
            "/token",
            json!({"oidc_token": TOKEN, "oidc_token_file": "a"}),
            "Remove one",
        ),
        (
            "/token",
            json!({"client_id": "me"}),
            "set `oidc_token` or `oidc_token_file`",
        ),
        (
            &default_host,
            json!({"oidc_token": TOKEN}),
            "Set `token_url`",
        ),
    ] {
        block["endpoint"] = json!(server.url);
        let mut core = core(&oauth(url), "", None).await;
        let error = assert_fails(create(&mut core, block).await, &[part]);
        assert!(
            !error.contains(TOKEN) && core.state(WIDGET).is_none(),
            "{error}"
        );
    }
    assert!(server.take_requests().is_empty());
}

#[tokio::test]
async fn a_refresh_token_renews_the_access_token_and_the_identity_token_is_the_fallback() {
    let issued = r#"{"access_token": "first", "refresh_token": "renewal"}"#;
    for flow in [
        "token_exchange, scopes: [a, b], fields: {audience: api, subject_token_type: own}",
        "jwt_bearer, fields: {audience: api, scope: a}",
    ] {
        let server = FakeApi::with_log(one_widget);
        server.queue().push_back(response(200, issued));
        let mut core = with_flow(flow).await;
        let block = json!({"endpoint": server.url, "oidc_token": TOKEN});
        create(&mut core, block).await.unwrap();
        server.take_requests();

        server.queue().push_back(response(401, "{}"));
        core.refresh(WIDGET).await.unwrap();
        assert_eq!(
            server.take_requests()[1].body,
            "grant_type=refresh_token&refresh_token=renewal&audience=api"
        );

        let refusal = response(400, r#"{"error": "invalid_grant"}"#);
        server.queue().extend([response(401, "{}"), refusal]);
        core.refresh(WIDGET).await.unwrap();
        assert!(server.take_requests()[2].body.contains(TOKEN), "{flow}");
    }
}

#[tokio::test]
async fn an_empty_identity_token_is_an_error_unless_there_is_another_credential() {
    let server = FakeApi::with_log(one_widget);
    for name in ["oidc_token", "oidc_token_file"] {
        let mut core = with_flow("token_exchange").await;
        let block = json!({"endpoint": server.url, name: ""});
        assert_fails(create(&mut core, block).await, &[name, "is empty"]);
    }
    assert!(server.take_requests().is_empty());
    let block = json!({"endpoint": server.url, "oidc_token": "", "client_id": "me", "client_secret": "hunter22"});
    let mut core = with_flow("token_exchange").await;
    create(&mut core, block).await.unwrap();
    assert_eq!(
        server.take_requests()[0].body,
        "grant_type=client_credentials"
    );
}

#[tokio::test]
async fn an_entry_of_that_name_keeps_its_meaning() {
    let server = FakeApi::with_log(one_widget);
    let mut core = core(&oauth("/token"), "provider: {auth: {oidc_token: {}}}", None).await;
    create(
        &mut core,
        json!({"endpoint": server.url, "oidc_token": TOKEN}),
    )
    .await
    .unwrap();
    assert_eq!(
        server.take_requests()[0].header("authorization"),
        format!("Bearer {TOKEN}")
    );
}

mod real_servers {
    use super::*;

    #[tokio::test]
    #[ignore = "needs Authlib"]
    async fn other_libraries_agree_with_each_request() {
        let (api, issuer) = (
            FakeApi::with_log(one_widget),
            RealServer::start("authlib", &[]),
        );
        for flow in [
            "client_credentials",
            "jwt_bearer",
            "token_exchange, scopes: [a, b], fields: {audience: api}",
        ] {
            let block = |file| json!({"endpoint": api.url, "token_url": issuer.url() + "/token", "oidc_token_file": issuer.folder().join(file)});
            assert_fails(
                create(&mut with_flow(flow).await, block("expired.jwt")).await,
                &["invalid_"],
            );
            create(&mut with_flow(flow).await, block("valid.jwt"))
                .await
                .unwrap();
            assert_eq!(
                api.take_requests()[0].header("authorization"),
                "Bearer verified"
            );
        }
    }
}
