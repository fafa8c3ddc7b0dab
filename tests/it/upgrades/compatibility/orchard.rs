//! The version 3 crate, the installed package and the state in `tests/compatibility/orchard`.

use super::{
    Api, REGENERATE, Regenerated, assert_same_types, copy, frozen, instances, read, succeed,
};
use serde_json::{Value as Json, json};
use std::fs;
use std::path::{Path, PathBuf};
use tfsdk_testing::terraform::{Mirror, Workspace, platform};
use tfsdk_testing::{Action, Core, Failure};

const BINARY: &str = "terraform-provider-orchard";

/// The regenerated provider with the frozen state.
async fn start() -> Result<(Api, Core), Failure> {
    let api = Api::start("orchard").await;
    let mut core = Core::start(&Regenerated::installed("orchard").binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("orchard") {
        core.set_state(&address, Some(instance));
    }
    Ok((api, core))
}

fn package(mirror: &Path, version: &str) -> PathBuf {
    mirror.join(format!("example.com/test/orchard/{version}/{}", platform()))
}

#[tokio::test]
async fn every_object_plans_empty_with_the_private_data_that_this_release_added()
-> Result<(), Failure> {
    let (_api, mut core) = start().await?;
    for (address, config, keys) in [
        (
            "orchard_tree.substituted",
            json!({"name": "apple", "soil": "any"}),
            &["substituted", "undocumented"][..],
        ),
        (
            "orchard_tree.imported",
            json!({"name": "pear"}),
            &["imported"],
        ),
        (
            "orchard_tree.unanswered",
            json!({"name": "plum"}),
            &["unexplained"],
        ),
        (
            "orchard_ladder.unread",
            json!({"name": "long", "rungs": 12}),
            &["unread_since"],
        ),
    ] {
        core.plan(address, config).await?.expect_empty();
        let private = String::from_utf8_lossy(&core.state(address).expect("a state").private);
        for key in keys {
            assert!(
                private.contains(&format!("\"{key}\":")),
                "{address}: {private}"
            );
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_secret_replaces_only_an_object_that_was_not_imported() -> Result<(), Failure> {
    let (_api, mut core) = start().await?;
    for (address, name, expected) in [
        ("orchard_tree.imported", "pear", Action::Update),
        ("orchard_tree.unanswered", "plum", Action::Replace),
    ] {
        let plan = core
            .plan(address, json!({"name": name, "password": "example"}))
            .await?;
        assert_eq!(plan.action, expected, "{address}");
    }
    Ok(())
}

#[test]
fn mapping_version_3_gives_the_same_provider() {
    let folder = tempfile::tempdir().expect("a folder");
    copy(&frozen("orchard"), folder.path());
    succeed(folder.path(), REGENERATE);
    succeed(folder.path(), &format!("{REGENERATE} --check"));
    let changes = succeed(folder.path(), "diff package/model.yaml crate");
    assert_same_types(&changes);
}

#[test]
fn the_next_install_keeps_the_package_and_its_state_upgrade() {
    let folder = tempfile::tempdir().expect("a folder");
    let mirror = folder.path().join("mirror");
    copy(&frozen("orchard"), folder.path());
    copy(&frozen("orchard/package"), &package(&mirror, "0.0.2"));
    let installed = succeed(
        folder.path(),
        "install --spec openapi.yaml --mirror mirror --format json",
    );
    let installed: Json =
        serde_json::from_str(installed.lines().next().unwrap_or_default()).expect("JSON");
    let model =
        |version| fs::read_to_string(package(&mirror, version).join("model.yaml")).expect(version);
    assert_eq!(model("0.0.2"), read("orchard/package/model.yaml"));
    let next: Json =
        serde_yaml::from_str(&model(installed["version"].as_str().expect("a version")))
            .expect("YAML");
    assert_eq!(
        next["resources"]["orchard_ladder"]["state"]["upgrades"],
        json!([{"version": 1, "derived": [{"to_integer": "rungs"}]}])
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_plans_empty_after_a_regeneration_and_with_the_packages_model() {
    let api = Api::start("orchard").await;
    let mirror = tempfile::tempdir().expect("a folder");
    let package = package(mirror.path(), "0.0.2");
    copy(&frozen("orchard/package"), &package);
    super::install_runtime(&package.join(format!("{BINARY}_v0.0.2")));
    let installed = Workspace::with_mirror(&Mirror::new(mirror.path()));
    installed.write("main.tf", &read("orchard/main.tf"));
    installed.write("terraform.tfstate", &read("orchard/state.json"));
    installed.init().success();
    for mut workspace in [installed, Regenerated::installed("orchard").workspace()] {
        workspace
            .env("ORCHARD_ENDPOINT", &api.url)
            .expect_empty_plan();
    }
    api.assert_received("GET /GetLadder?id=3");
}
