//! The crate, the installed package and the state in `tests/compatibility/cellar`.

use super::{Api, REGENERATE, Regenerated, assert_same_types, copy, frozen, instances, succeed};
use crate::runtime::convergence::api::text_of;
use serde_json::json;
use std::path::Path;
use tfsdk_testing::{Action, Core, Failure};

const BINARY: &str = "terraform-provider-cellar";

async fn start(binary: &Path, api: &Api) -> Result<Core, Failure> {
    let mut core = Core::start(binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("cellar") {
        core.set_state(&address, Some(instance));
    }
    Ok(core)
}

#[test]
fn the_state_has_the_private_data_that_this_release_added() {
    let all = instances("cellar").into_values();
    let stored =
        String::from_iter(all.map(|one| String::from_utf8_lossy(&one.private).into_owned()));
    for key in ["create_only", "left_out", "added", "read", "similar"] {
        assert!(stored.contains(&format!("\"{key}\":")), "{key}");
    }
}

#[tokio::test]
async fn the_package_and_its_successor_plan_as_the_release_did() -> Result<(), Failure> {
    let api = Api::start("cellar").await;
    let package = tempfile::tempdir().expect("a folder");
    copy(&frozen("cellar/package"), package.path());
    let installed = package.path().join(format!("{BINARY}_v0.0.1186966"));
    super::install_runtime(&installed);
    let regenerated = Regenerated::installed("cellar");
    for binary in [regenerated.binary.clone(), installed] {
        let mut core = start(&binary, &api).await?;
        for (address, config) in [
            ("cellar_cask.oak", json!({"name": "oak", "wood": "oak"})),
            ("cellar_cask.imported", json!({"name": "renamed"})),
            ("cellar_tap.unscoped", json!({"name": "unscoped"})),
            ("cellar_door.front", json!({"name": "front"})),
            (
                "cellar_door_guest.ada",
                json!({"door_id": "3", "name": "ada"}),
            ),
        ] {
            let plan = core.plan(address, config).await?;
            plan.expect_empty();
            assert_eq!(text_of(&plan.warnings), "", "{address}");
        }
    }
    Ok(())
}

#[tokio::test]
async fn private_data_keeps_its_meaning() -> Result<(), Failure> {
    let api = Api::start("cellar").await;
    let mut core = start(&Regenerated::installed("cellar").binary, &api).await?;
    for (name, config, action, warning) in [
        (
            "similar",
            json!({"name": "similar", "role": "admin"}),
            Action::NoOp,
            "another value for `role`",
        ),
        (
            "added",
            json!({"name": "added", "keepers": ["ada"]}),
            Action::Update,
            "",
        ),
        (
            "oak",
            json!({"name": "oak"}),
            Action::NoOp,
            "`wood` is no longer configured",
        ),
        // An earlier plan has warned of the password.
        ("imported", json!({"name": "again"}), Action::Update, ""),
    ] {
        let plan = core.plan(&format!("cellar_cask.{name}"), config).await?;
        let warnings = text_of(&plan.expect(action).warnings);
        assert!(warnings.contains(warning), "{name}: {warnings}");
        assert_eq!(
            warnings.is_empty(),
            warning.is_empty(),
            "{name}: {warnings}"
        );
    }
    Ok(())
}

#[test]
fn the_mapping_gives_the_same_provider() {
    let folder = tempfile::tempdir().expect("a folder");
    copy(&frozen("cellar"), folder.path());
    succeed(folder.path(), REGENERATE);
    succeed(folder.path(), "install --spec openapi.yaml --mirror mirror");
    for model in ["crate", "example.com_test_cellar.lock.yaml"] {
        let changes = succeed(folder.path(), &format!("diff package/model.yaml {model}"));
        assert_same_types(&changes);
    }
}
