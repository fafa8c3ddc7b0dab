//! Which providers take `ca_certificate`.

use super::*;
use crate::language::regenerated;
use generator::model::Provider;

fn has_argument(model: &Provider) -> bool {
    let mut settings = model.settings().into_iter();
    settings.any(|one| (one.section, one.name) == ("connection", "ca_certificate"))
}

#[test]
fn a_new_provider_has_it_and_a_lock_keeps_its_block() {
    let document = document(json!({"type": "http", "scheme": "basic"}));
    let mut lock = regenerated(None, &document, "version: 7");
    assert!(has_argument(&lock));
    lock.connection = None;
    assert!(!has_argument(&regenerated(
        Some(&lock),
        &document,
        "version: 7"
    )));
    let stated = "provider: {tls: [ca_certificate]}";
    assert!(has_argument(&regenerated(Some(&lock), &document, stated)));
}

#[test]
fn an_argument_of_the_api_keeps_the_name() {
    let mut document = document(json!({"type": "http", "scheme": "basic"}));
    let variables = json!({"ca_certificate": {"default": "a"}});
    document["servers"] =
        json!([{"url": "https://acme.example/{ca_certificate}", "variables": variables}]);
    let model = regenerated(None, &document, "version: 7");
    assert!(model.variables.contains_key("ca_certificate") && !has_argument(&model));
}

#[tokio::test]
async fn the_provider_reads_it() {
    let document = document(json!({"type": "http", "scheme": "bearer"}));
    let block = json!({"endpoint": "https://127.0.0.1:1", "token": "t", "ca_certificate": "-----BEGIN nothing"});
    let result = create(&mut core(&document, "", None).await, block).await;
    assert_fails(result, &["`ca_certificate`", "no valid PEM certificate"]);
}
