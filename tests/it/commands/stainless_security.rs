//! The credentials of a Stainless configuration are sent as its security schemes specify.

use super::stainless::DOCUMENT;
use super::{Project, assert_has};
use fake_api::FakeApi;
use serde_json::json;

const CONFIG: &str = "
client_settings: {opts: {key: {read_env: SHOP_KEY, auth: {security_scheme: Own}}}}
resources: {ovens: {methods: {create: post /ovens, get: 'get /ovens/{oven}', list: get /ovens}}}
";
const SCHEMES: &str = "security_schemes: {Own: {type: apiKey, in: query, name: own}}\n";

fn project(document: &str, more: &str) -> Project {
    let project = Project::new(document);
    project.write("stainless.yml", &format!("{CONFIG}{more}"));
    project
}

#[test]
fn the_schemes_of_the_configuration_override_those_of_the_document() {
    let api = FakeApi::scripted(|_, _| (200, json!({"data": []})));
    for document in [
        DOCUMENT.to_owned(),
        DOCUMENT.replace("security", "x-security"),
        DOCUMENT.replace("Key", "Own"),
        DOCUMENT.replace("    get:\n", "    get:\n      security: [{Key: []}]\n"),
    ] {
        for security in ["", "security: [{Own: []}]"] {
            let project = project(
                &document.replace("serial", "id"),
                &format!("{SCHEMES}{security}"),
            );
            project.text("init --from stainless");
            let mut import = project.command("import");
            let output = import
                .env("BAKERY_ENDPOINT", &api.url)
                .env("SHOP_KEY", "made-up")
                .output();
            let lines = api.take_lines();
            assert_eq!(lines, ["GET /ovens?own=made-up"], "{output:?}");
        }
    }
}

#[test]
fn a_credential_without_a_usable_scheme_is_not_made_a_bearer_token() {
    for schemes in ["", "security_schemes: {Own: {type: http, scheme: hoba}}"] {
        let project = project(DOCUMENT, schemes);
        let notes = project.json("init --from stainless")["not_carried_over"].to_string();
        assert_has(&notes, &["client option `key`: security scheme `Own`"]);
        assert!(!project.text("model").contains("SHOP_KEY"));
    }
}

#[test]
fn an_overlay_is_written_only_if_it_is_needed_and_replaces_no_file() {
    let same = project(DOCUMENT, "security: [{Key: []}]");
    assert!(same.json("init --from stainless")["overlay"].is_null());
    let other = project(DOCUMENT, SCHEMES);
    other.write("security.overlay.yaml", "mine");
    assert_has(&other.error("init --from stainless"), &["exists already"]);
    assert!(other.json("init --from stainless --print")["overlay"].is_string());
    assert_eq!(other.read("security.overlay.yaml"), "mine");
}
