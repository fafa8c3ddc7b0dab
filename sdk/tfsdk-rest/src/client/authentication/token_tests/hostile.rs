//! Tokens from places that misbehave.

use super::*;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};

#[tokio::test]
async fn an_end_beyond_the_clock_is_none() {
    let claims = BASE64_URL_SAFE_NO_PAD.encode(r#"{"exp": 1e19}"#);
    let mock =
        Mock::start(move |_| answer(200, format!(r#"{{"access_token": "a.{claims}.c"}}"#))).await;
    assert_eq!(called(&client(&mock, CLIENT, &pair())).await, Ok(200));
}

#[tokio::test]
async fn the_same_token_again_is_kept_after_one_refusal() {
    let mock = Mock::start(|call| match (call.line.as_str(), call.before) {
        ("POST /things", 0) => answer(401, ""),
        _ => answer(200, r#"{"access_token": "same"}"#),
    })
    .await;
    let client = client(&mock, CLIENT, &pair());
    for _ in 0..3 {
        assert_eq!(called(&client).await, Ok(200));
    }
    assert_eq!(asked(&mock), 2);
}

#[tokio::test]
async fn a_place_that_is_down_does_not_end_a_wait() {
    let mock = Mock::start(|_| answer(503, r#"{"error": "temporarily_unavailable"}"#)).await;
    let failure = called(&client(&mock, CLIENT, &pair())).await.unwrap_err();
    assert!(
        failure.is_transient() && !failure.to_string().contains("still valid"),
        "{failure}"
    );
}

#[tokio::test]
async fn a_place_that_asks_for_a_long_pause_is_left_alone() {
    let mock = Mock::start(|_| answer(429, "").header("retry-after", "3600")).await;
    called(&client(&mock, CLIENT, &pair())).await.unwrap_err();
    assert_eq!(asked(&mock), 1);
}

#[cfg(unix)]
#[test]
fn a_pipe_is_not_waited_for() {
    let path = std::env::temp_dir().join(format!("tfsdk-rest-pipe-{}", std::process::id()));
    assert!(
        std::process::Command::new("mkfifo")
            .arg(&path)
            .status()
            .unwrap()
            .success()
    );
    let read = crate::client::authentication::file::read(path.to_str().unwrap());
    std::fs::remove_file(path).unwrap();
    assert!(read.unwrap_err().contains("is not a regular file"));
}
