//! The version 4 crate, the installed package with its lock, and the state in `tests/compatibility/apiary`.

use super::{
    Api, REGENERATE, Regenerated, assert_same_types, copy, frozen, instances, read, succeed,
};
use serde_json::{Value as Json, json};
use std::fs;
use std::path::{Path, PathBuf};
use tfsdk_testing::terraform::platform;
use tfsdk_testing::{Core, Failure};

const BINARY: &str = "terraform-provider-apiary";
const VERSION: &str = "0.0.2297428";

fn package(mirror: &Path, version: &str) -> PathBuf {
    mirror.join(format!("example.com/test/apiary/{version}/{}", platform()))
}

#[tokio::test]
async fn the_package_and_its_successor_plan_empty_with_the_private_data_that_this_release_added()
-> Result<(), Failure> {
    let (api, mirror) = (
        Api::start("apiary").await,
        tempfile::tempdir().expect("a folder"),
    );
    let package = package(mirror.path(), VERSION);
    copy(&frozen("apiary/package"), &package);
    let installed = package.join(format!("{BINARY}_v{VERSION}"));
    super::install_runtime(&installed);
    let regenerated = Regenerated::installed("apiary");
    for binary in [regenerated.binary.clone(), installed] {
        let mut core = Core::start(&binary).await?;
        let block = json!({"endpoint": api.url, "default_labels": {"site": "north"}});
        core.configure(block).await?;
        for (address, instance) in instances("apiary") {
            core.set_state(&address, Some(instance));
        }
        for (address, config, stored) in [
            (
                "apiary_hive.folded",
                json!({"name": "first", "frames": 10, "labels": {"queen": "marked"}, "notes": {"Colour": "white"}}),
                "folds_keys",
            ),
            (
                "apiary_hive.similar",
                json!({"name": "second", "access": "read"}),
                "similar",
            ),
            (
                "apiary_smoker.paired",
                json!({"name": "tin", "fuel": "pine"}),
                "created",
            ),
        ] {
            core.plan(address, config).await?.expect_empty();
            let private = String::from_utf8_lossy(&core.state(address).expect("a state").private);
            assert!(private.contains(&format!("\"{stored}\"")), "{private}");
        }
    }
    Ok(())
}

#[test]
fn mapping_version_4_gives_the_same_provider() {
    let folder = tempfile::tempdir().expect("a folder");
    copy(&frozen("apiary"), folder.path());
    succeed(folder.path(), REGENERATE);
    succeed(folder.path(), &format!("{REGENERATE} --check"));
    let changes = succeed(folder.path(), "diff package/model.yaml crate");
    assert_same_types(&changes);
}

#[test]
fn the_next_install_takes_the_version_and_the_state_upgrade_from_the_lock_alone() {
    let folder = tempfile::tempdir().expect("a folder");
    copy(&frozen("apiary"), folder.path());
    let installed = succeed(
        folder.path(),
        "install --spec openapi.yaml --mirror mirror --out versions.tf --format json",
    );
    let installed: Json =
        serde_json::from_str(installed.lines().next().unwrap_or_default()).expect("JSON");
    let version = installed["version"].as_str().expect("a version");
    // Another release of `gen` counts as a change.
    assert!(
        version == VERSION || version.starts_with("0.0.3"),
        "{version}"
    );
    assert_eq!(
        fs::read_to_string(folder.path().join("versions.tf")).expect("the file of --out"),
        read("apiary/versions.tf").replace(VERSION, version)
    );
    let model = package(&folder.path().join("mirror"), version).join("model.yaml");
    let model: Json =
        serde_yaml::from_str(&fs::read_to_string(model).expect("a model")).expect("YAML");
    assert_eq!(
        model["resources"]["apiary_hive"]["state"]["upgrades"],
        json!([{"version": 1, "derived": [{"to_integer": "frames"}]}])
    );
}
