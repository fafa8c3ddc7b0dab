//! The installed package, its lock with the digests of the mapping, and the state in `tests/compatibility/dairy`.

use super::{Api, REGENERATE, assert_same_types, copy, frozen, instances, succeed};
use serde_json::{Value as Json, json};
use std::fs;
use std::path::Path;
use tempfile::TempDir;
use tfsdk_testing::{Action, Core, Failure};

const LOCK: &str = "example.com_test_dairy.lock.yaml";

/// The frozen package, with the current `gen` as its executable, and the frozen state.
async fn start() -> Result<(Api, TempDir, Core), Failure> {
    let api = Api::start("dairy").await;
    let package = tempfile::tempdir().expect("a folder");
    copy(&frozen("dairy/package"), package.path());
    let binary = package.path().join("terraform-provider-dairy_v0.0.1295872");
    super::install_runtime(&binary);
    let mut core = Core::start(&binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("dairy") {
        core.set_state(&address, Some(instance));
    }
    Ok((api, package, core))
}

/// The reasons that hold digests, of the resource and of the data source.
fn digests(lock: &Path) -> Vec<Json> {
    let model: Json =
        serde_yaml::from_str(&fs::read_to_string(lock).expect("a lock")).expect("YAML");
    let types = ["resources", "data_sources"].map(|kind| &model[kind]["dairy_vat"]);
    let reasons = types
        .iter()
        .flat_map(|one| one["reasons"].as_array().expect("reasons"));
    let digests = reasons.filter(|reason| reason["rule"] == "lock.entry");
    digests.cloned().collect()
}

#[tokio::test]
async fn recorded_differences_and_versions_plan_no_change_and_no_warning() -> Result<(), Failure> {
    let (_api, _package, mut core) = start().await?;
    for config in [
        json!({"name": "similar", "role": "admin"}),
        json!({"name": "secret", "recipe": "brie"}),
        json!({"name": "kept", "role": "read"}),
        json!({"name": "added", "keepers": ["ada"], "valves": [{"port": 443}]}),
        json!({"name": "automatic", "pin": "2222"}),
        json!({"name": "configured", "pin": "4444", "pin_version": 7}),
    ] {
        let address = format!("dairy_vat.{}", config["name"].as_str().expect("a name"));
        // The second plan begins with the private data that the first one's refresh has left.
        for _ in 0..2 {
            let plan = core.plan(&address, config.clone()).await?;
            plan.expect_empty();
            let warnings = [&plan.warnings, core.read_warnings()].concat();
            assert!(warnings.is_empty(), "{address}: {warnings:?}");
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_write_only_value_changes_by_its_digest_or_by_its_configured_version()
-> Result<(), Failure> {
    let (_api, _package, mut core) = start().await?;
    for (name, version, expected) in [
        ("automatic", None, Action::Update),
        ("configured", Some(7), Action::NoOp),
        ("configured", Some(8), Action::Update),
    ] {
        let config = json!({"name": name, "pin": "5555", "pin_version": version});
        let plan = core.plan(&format!("dairy_vat.{name}"), config).await?;
        assert_eq!(plan.action, expected, "{name} with {version:?}");
    }
    Ok(())
}

/// With other digests, every line would count as changed, and take its decisions from the lock.
#[test]
fn the_same_mapping_has_the_same_digests_and_gives_the_same_provider() {
    let folder = tempfile::tempdir().expect("a folder");
    let folder = folder.path();
    copy(&frozen("dairy"), folder);
    let stored = digests(&folder.join(LOCK));
    assert_eq!(stored.len(), 2);
    succeed(folder, "install --spec openapi.yaml --mirror mirror");
    succeed(folder, &format!("{REGENERATE} --lock package"));
    for lock in [LOCK, "crate/model.yaml"] {
        assert_eq!(digests(&folder.join(lock)), stored, "{lock}");
    }
    let changes = succeed(folder, "diff package/model.yaml crate");
    assert_same_types(&changes);
}
