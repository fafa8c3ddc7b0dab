//! An endpoint on a Unix socket.

use super::*;

#[tokio::test]
async fn requests_and_token_requests_use_the_socket() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("api.sock");
    let listener = tokio::net::UnixListener::bind(&path).unwrap();
    let server = FakeApi::with_log(one_widget);
    tokio::spawn(axum::serve(listener, server.router()).into_future());
    let flows = json!({"clientCredentials": {"tokenUrl": "/token", "scopes": {}}});
    let document = document(json!({"type": "oauth2", "flows": flows}));
    let endpoint = format!("unix://{}:/v1", path.display());
    let default = format!("provider: {{endpoint: '{endpoint}'}}");
    for (mapping, endpoint) in [("", Some(&endpoint)), (&default, None)] {
        let block = json!({"endpoint": endpoint, "client_id": "me", "client_secret": "hunter22"});
        create(&mut core(&document, mapping, None).await, block)
            .await
            .unwrap();
        let received = server.take_requests();
        assert_eq!(received[0].line, "POST /token");
        assert_eq!(received[2].line, "POST /v1/widgets");
        assert_eq!(received[1].header("host"), "localhost");
        assert_eq!(received[1].header("authorization"), "Bearer issued");
    }
    let missing = format!("unix://{}", folder.path().join("missing.sock").display());
    let mut core = core(&document, "provider: {http: {retry: {max: 0}}}", None).await;
    let result = create(&mut core, json!({"endpoint": missing})).await;
    assert_fails(result, &["could not connect", &missing]);
}
