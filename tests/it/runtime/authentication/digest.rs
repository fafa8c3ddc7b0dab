//! HTTP digest authentication, against Apache and lighttpd, and against servers that misbehave.

use super::*;
use std::time::Duration;
use tests::real_server::RealServer;

async fn digest() -> Core {
    let document = document(json!({"type": "http", "scheme": "Digest"}));
    core(&document, "", None).await
}

fn start(name: &str) -> RealServer {
    let backend = FakeApi::rest();
    RealServer::start(name, &[("BACKEND", &backend.url)])
}

fn block(server: &RealServer, path: &str) -> Json {
    let [username, password] = ["USERNAME", "PASSWORD"].map(|name| server.setting(name));
    json!({"endpoint": server.url() + path, "username": username, "password": password})
}

async fn a_lifecycle_and_a_wrong_password(server: &RealServer) {
    let mut core = digest().await;
    create(&mut core, block(server, "")).await.unwrap();
    finish(&mut core).await;
    let mut wrong = block(server, "/wrong");
    wrong["password"] = "hunter22".into();
    let result = create(&mut digest().await, wrong).await;
    assert_fails(result, &["401", "`password` in the provider block"]);
}

#[tokio::test]
async fn endless_stale_nonces_end_and_a_basic_challenge_gets_no_password() {
    const STALE: &str = "Digest realm=a, nonce=b, qop=auth, stale=true";
    let cases: [(Script, usize, &str); 2] = [
        (
            |_, _| response(401, "").header("www-authenticate", STALE),
            4,
            "401",
        ),
        (
            |_, _| response(401, "").header("www-authenticate", "Basic realm=a"),
            1,
            "without a supported digest challenge",
        ),
    ];
    for (script, requests, expected) in cases {
        let server = FakeApi::with_log(script);
        let url = &server.url;
        let block = json!({"endpoint": url, "username": "ann", "password": "hunter22"});
        assert_fails(create(&mut digest().await, block).await, &[expected]);
        let received = server.take_requests();
        // The list before the create fails in the same way.
        assert_eq!(received.len(), 2 * requests);
        assert_eq!(received[0].header("authorization"), "");
    }
}

mod real_servers {
    use super::*;

    #[tokio::test]
    #[ignore = "needs Apache"]
    async fn apache_accepts_md5_a_reused_nonce_and_the_answer_to_a_stale_one() {
        let server = start("apache");
        a_lifecycle_and_a_wrong_password(&server).await;
        let mut core = digest().await;
        create(&mut core, block(&server, "/brief")).await.unwrap();
        tokio::time::sleep(Duration::from_millis(1200)).await;
        finish(&mut core).await;
        let log = std::fs::read_to_string(server.folder().join("access.log")).unwrap();
        let challenges = |path: &str| {
            let lines = log.lines().filter(|line| line.starts_with("401"));
            lines.filter(|line| line.contains(path)).count()
        };
        assert_eq!(challenges(" /widgets"), 1, "{log}");
        // Two each for the list and the create.
        assert_eq!(challenges(" /wrong/widgets"), 4, "{log}");
        assert!(challenges("stale=true") > 0, "{log}");
    }

    #[tokio::test]
    #[ignore = "needs lighttpd"]
    async fn lighttpd_accepts_sha_256_and_a_username_outside_ascii() {
        a_lifecycle_and_a_wrong_password(&start("lighttpd")).await;
    }
}
