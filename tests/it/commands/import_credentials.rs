//! `gen import` writes no credential that its form gives away. All values here are invented.

use super::assert_has;
use super::import::Club;
use serde_json::json;

const MIXED: &str = "q8Zr3LmXw7Kp2VnT5yHc9DfGa1B2c3D4e5f6";
const HEX: &str = "9f2c41d07be35a86c1d4e7f0a3b69c58";

/// Everything that the import of a team with this label writes.
fn written(key: &str, value: &str) -> String {
    let club = Club::start(json!({"/teams/1": {"id": "1", "name": "a", "labels": {key: value}}}));
    let report = club.run("import --type team", 0);
    report + &club.file("club_team.tf") + &club.file("variables.tf")
}

#[test]
fn a_credential_becomes_a_variable_under_any_name() {
    for credential in [
        format!("ghp_{MIXED}"),
        format!("deploy with glpat-{} today", &MIXED[..20]),
        format!("xoxb-1234567890-1234567890-{}", &MIXED[..24]),
        format!("dop_v1_{HEX}{HEX}"),
        format!("sk_live_{}", &MIXED[..24]),
        format!("acme_api_{HEX}"),
        format!("AKIA{}", MIXED[..16].to_uppercase()),
        format!("eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0.{MIXED}"),
        format!("Bearer {HEX}"),
        format!("https://hooks.example.com/services/T1/B2/{}", &MIXED[..24]),
        format!("https://chat.example.com/api/webhooks/7/{HEX}"),
        format!("https://bots.example.com/bot7:{MIXED}/send"),
    ] {
        let text = written("note", &credential);
        assert!(!text.contains(&credential), "{text}");
        assert_has(&text, &["var.club_team_a_labels_note"]);
    }
}

#[test]
fn ids_digests_and_names_stay_literals() {
    for value in [
        MIXED.to_owned(),
        format!("sha256:{HEX}{HEX}"),
        format!("price_{}", &MIXED[..24]),
        format!("key_{}", &MIXED[..27]),
        format!("https://git.example.com/a/commit/{HEX}"),
        format!("https://example.com/orgs/org_{}", &MIXED[..27]),
        "https://hooks.example.com/v2/DeploymentNotifications".to_owned(),
        "https://example.com/webhooks/production-cluster-eu1".to_owned(),
        "npm_config_cache_directory".to_owned(),
        "sk-bratislava-office-2nd-floor".to_owned(),
        "Basic authentication-for-everyone".to_owned(),
    ] {
        assert_has(&written("note", &value), &[&format!("\"{value}\"")]);
    }
}

#[test]
fn a_credential_is_no_key_of_a_map_and_no_import_id() {
    let token = format!("ghp_{MIXED}");
    let text = written(&token, "ci").to_lowercase();
    assert!(!text.contains(&token.to_lowercase()), "{text}");
    assert_has(&text, &["var.club_team_a_labels"]);

    let club = Club::start(json!({
        "/teams/1": {"id": "1", "name": "a"},
        format!("/teams/{token}"): {"id": token, "name": "b"},
    }));
    let report = club.run("import --type team", 0);
    assert_has(&report, &["1 club_team", "the ID of 1 of its objects"]);
    assert!(!(report + &club.file("imports.tf")).contains(&token));
}
