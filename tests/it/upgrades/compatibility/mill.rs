//! The mapping, the crate, the installed package, the state and the live record in `tests/compatibility/mill`.

use super::{Api, REGENERATE, Regenerated, assert_same_types, gen_in, instances, project, succeed};
use crate::runtime::convergence::api::text_of;
use serde_json::{Value as Json, json};
use std::path::Path;
use tfsdk_testing::{Action, Core, Failure};

const BINARY: &str = "terraform-provider-mill";

async fn start(binary: &Path, api: &Api) -> Result<Core, Failure> {
    let mut core = Core::start(binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("mill") {
        core.set_state(&address, Some(instance));
    }
    Ok(core)
}

#[test]
fn the_state_has_the_private_data_that_this_release_added() {
    let all = instances("mill").into_values();
    let stored =
        String::from_iter(all.map(|one| String::from_utf8_lossy(&one.private).into_owned()));
    for key in ["configured", "unconfirmed", "untracked"] {
        assert!(stored.contains(&format!("\"{key}\":")), "{key}");
    }
}

#[tokio::test]
async fn the_package_and_its_successor_plan_as_the_release_did() -> Result<(), Failure> {
    let (api, project) = (Api::start("mill").await, project("mill"));
    let installed = project
        .path()
        .join(format!("package/{BINARY}_v0.0.2858461"));
    super::install_runtime(&installed);
    let regenerated = Regenerated::installed("mill");
    for binary in [regenerated.binary.clone(), installed] {
        let mut core = start(&binary, &api).await?;
        for (address, config, action) in [
            (
                "mill_stone.granite",
                json!({"name": "granite", "description": "coarse"}),
                Action::NoOp,
            ),
            (
                "mill_sack.scoped",
                json!({"name": "scoped", "team_id": "north"}),
                Action::NoOp,
            ),
            (
                "mill_settings.imported",
                json!({"sign": "new"}),
                Action::NoOp,
            ),
            (
                "mill_sack.unconfirmed",
                json!({"name": "unconfirmed", "password": "first"}),
                Action::Update,
            ),
            (
                "mill_sack.untracked",
                json!({"name": "untracked", "pin": "1234"}),
                Action::Update,
            ),
        ] {
            let plan = core.plan(address, config).await?;
            assert_eq!(text_of(&plan.expect(action).warnings), "", "{address}");
        }
    }
    Ok(())
}

#[tokio::test]
async fn an_unconfirmed_value_is_still_reported() -> Result<(), Failure> {
    let api = Api::start("mill").await;
    let mut core = start(&Regenerated::installed("mill").binary, &api).await?;
    let config = json!({"name": "unconfirmed"});
    let warnings = text_of(&core.plan("mill_sack.unconfirmed", config).await?.warnings);
    assert!(
        warnings.contains("`password` is not configured"),
        "{warnings}"
    );
    Ok(())
}

#[test]
fn the_mapping_gives_the_same_types_and_their_proof_needs_the_safeguards() {
    let project = project("mill");
    let folder = project.path();
    succeed(folder, REGENERATE);
    succeed(folder, "install --spec openapi.yaml --mirror mirror");
    for model in ["crate", "example.com_test_mill.lock.yaml"] {
        let changes = succeed(folder, &format!("diff package/model.yaml {model}"));
        assert_same_types(&changes);
        assert!(changes.contains("stale proof: `mill_stone`"), "{changes}");
    }
    // The record itself is read as before.
    succeed(
        folder,
        "diff package/model.yaml package/model.yaml --deny-stale",
    );
}

#[test]
fn the_dismissals_still_name_the_findings() {
    let project = project("mill");
    let findings = || {
        let arguments = "coverage --spec openapi.yaml --format json";
        let output = gen_in(project.path(), arguments)
            .output()
            .expect("gen runs");
        assert!(output.status.success(), "{output:?}");
        let report: Json = serde_json::from_slice(&output.stdout).expect("JSON");
        report["findings"].as_array().map_or(0, Vec::len)
    };
    assert_eq!(findings(), 0);
    succeed(project.path(), "coverage --spec openapi.yaml --strict");
    std::fs::write(project.path().join("mapping.yaml"), "version: 5").expect("written");
    assert_eq!(findings(), 2);
}
