//! The locks in `tests/compatibility/quay`, whose earlier mapping versions decided what today's inference does not.

use super::{gen_in, project, succeed};
use serde_json::{Value as Json, json};
use std::fs;
use std::path::Path;

const FIRST_CONTACT: &str = "now on, as for every provider";

/// Runs `gen model` under `lock`, writes the result to `out`, and returns it with the messages.
fn regenerate(
    folder: &Path,
    (case, document): (&str, &str),
    lock: &str,
    out: &str,
) -> (Json, String) {
    let arguments = format!("model --spec {document} --mapping {case}/mapping.yaml --lock {lock}");
    let output = gen_in(folder, &arguments).output().expect("gen runs");
    let messages = String::from_utf8(output.stderr).expect("UTF-8");
    assert!(output.status.success(), "{case}: {messages}");
    fs::write(folder.join(out), &output.stdout).expect("written");
    (
        serde_yaml::from_slice(&output.stdout).expect("YAML"),
        messages,
    )
}

/// The model after two regenerations, which agree and break nothing, and the messages of the second.
fn settled(case: &str, document: &str) -> (Json, String) {
    let project = project("quay");
    let (folder, frozen) = (project.path(), format!("{case}/model.yaml"));
    let (first, messages) = regenerate(folder, (case, document), &frozen, "first.yaml");
    assert_eq!(messages.matches(FIRST_CONTACT).count(), 1, "{messages}");
    let (second, messages) = regenerate(folder, (case, document), "first.yaml", "second.yaml");
    assert!(!messages.contains(FIRST_CONTACT), "{messages}");
    assert_eq!(first, second, "{case}");
    let changes = succeed(folder, &format!("diff {frozen} second.yaml"));
    assert!(
        changes.contains("turned the safeguard `absence` on"),
        "{changes}"
    );
    (second, messages)
}

#[test]
fn the_lock_keeps_the_endpoint_the_parameters_and_the_key() {
    let (model, messages) = settled("first", "openapi.yaml");
    assert_eq!(
        model["endpoint"]["default"],
        "https://{zone}.sandbox.quay.invalid"
    );
    assert!(messages.contains("`https://quay.invalid`"), "{messages}");
    let resource = &model["resources"]["quay_crate"];
    assert_eq!(resource["operations"]["read"]["path"], "/crates/{path}");
    assert_eq!(resource["import"], json!(["path", "x_api_key"]));
    assert_eq!(
        resource["attributes"]["seal"]["validators"],
        json!([{"pattern": "^[a-z]+$"}])
    );
    assert_eq!(
        model["data_sources"]["quay_crane"]["arguments"]["id"]["kind"],
        "string"
    );
}

#[test]
fn an_update_frees_the_provider_block() {
    let diff = "diff first/model.yaml --spec openapi.yaml --mapping first/mapping.yaml --update";
    let project = project("quay");
    let output = gen_in(project.path(), diff).output().expect("gen runs");
    let changes = String::from_utf8(output.stdout).expect("UTF-8");
    for change in [
        "now defaults to `https://quay.invalid`",
        "`api_key` was added",
    ] {
        assert!(changes.contains(change), "{changes}");
    }
}

#[test]
fn a_mock_is_no_default_endpoint_under_any_lock() {
    let project = project("quay");
    let (model, _) = regenerate(
        project.path(),
        ("mock", "logins.yaml"),
        "mock/model.yaml",
        "new.yaml",
    );
    assert_eq!(model["endpoint"]["default"], "");
}

#[test]
fn the_lock_keeps_what_a_mention_had_kept() {
    let (model, _) = settled("mentions", "openapi.yaml");
    let attributes = &model["resources"]["quay_crate"]["attributes"];
    assert_eq!(attributes["crane"]["description"], "Lifts it.");
    assert_eq!(attributes["links"]["description"], "Its links.");
    assert_eq!(attributes["crane_id"], Json::Null);
}

#[test]
fn an_envelope_stays_an_attribute() {
    let (model, _) = settled("envelope", "envelope/openapi.yaml");
    assert!(model["resources"]["garden_widget"]["attributes"]["result"].is_object());
}

#[test]
fn an_ignored_attribute_may_vanish() {
    // The document had `weight` when the lock was written.
    let (_, messages) = settled("ignored", "openapi.yaml");
    assert!(
        messages.contains("no longer has an attribute `weight` to ignore"),
        "{messages}"
    );
}

#[test]
fn a_login_keeps_its_arguments() {
    for (case, kept) in [
        ("basic-login", ["login_password", "login_username"]),
        ("key-login", ["password", "username"]),
    ] {
        let (model, _) = settled(case, "logins.yaml");
        assert_eq!(model["extensions"]["kept_settings"], json!(kept), "{case}");
    }
}

#[test]
fn a_wait_stays_when_the_document_no_longer_shows_it() {
    let project = project("quay");
    let (folder, case) = (project.path(), ("first", "openapi.yaml"));
    let document = super::read("quay/openapi.yaml").replace("'202'", "'204'");
    fs::write(folder.join("openapi.yaml"), document).expect("written");
    let (model, _) = regenerate(folder, case, "first/model.yaml", "new.yaml");
    assert_eq!(
        model["resources"]["quay_crate"]["waiting"]["waits"],
        json!([{"after": ["delete"], "sign": "gone"}])
    );
}

#[test]
fn a_resource_that_is_read_from_the_list_at_its_own_path_stays() {
    let project = project("quay");
    let (folder, case) = (project.path(), ("beds", "beds/openapi.yaml"));
    let (model, _) = regenerate(folder, case, "beds/model.yaml", "new.yaml");
    let read = &model["resources"]["acme_bed"]["operations"]["read"];
    assert_eq!(read["among"], json!({"name": "name"}));
    assert_eq!(
        succeed(folder, "diff beds/model.yaml new.yaml"),
        "0 changes, 0 breaking\n"
    );
}
