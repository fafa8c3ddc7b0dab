//! The project, the installed package, the states and the records in `tests/compatibility/pottery`.

use super::{Api, Regenerated, instances, project, read, succeed};
use serde_json::{Value as Json, json};
use std::fs;
use tfsdk_testing::{Action, Core, Failure};

const INTERRUPTED: &str = "pottery_kiln.interrupted";
const UPDATING: &str = "pottery_kiln.updating";

#[test]
fn the_states_have_the_private_data_of_tasks() {
    for (fixture, address, recovery) in [
        ("pottery", INTERRUPTED, json!("replace")),
        ("pottery/unfinished", UPDATING, json!(["password"])),
    ] {
        let stored = &instances(fixture)[address].private;
        let private: Json = serde_json::from_slice(stored).expect("JSON");
        assert_eq!(private["underway"]["recovery"], recovery);
    }
}

#[tokio::test]
async fn the_package_and_its_successor_resume_the_saved_tasks() -> Result<(), Failure> {
    let (project, regenerated) = (project("pottery"), Regenerated::installed("pottery"));
    let package = project.path().join("package");
    let installed = package.join("terraform-provider-pottery_v0.0.1954435");
    super::install_runtime(&installed);
    for binary in [&regenerated.binary, &installed] {
        let api = Api::start("pottery").await;
        let mut core = Core::start(binary).await?;
        core.configure(json!({"endpoint": api.url})).await?;
        for (address, instance) in ["pottery", "pottery/unfinished"]
            .iter()
            .flat_map(|one| instances(one))
        {
            core.set_state(&address, Some(instance));
        }
        let glaze = json!({"name": "celadon", "colour": "green"});
        core.plan("pottery_glaze.celadon", glaze)
            .await?
            .expect_empty();

        let kiln = json!({"name": "interrupted"});
        core.plan(INTERRUPTED, kiln).await?.expect_empty();
        api.assert_received("GET /jobs/j5");
        assert_eq!(core.state(INTERRUPTED).expect("a state").get("/id"), "4");

        // No read shows whether the password has arrived.
        let kiln = json!({"name": "updating", "password": "second"});
        core.plan(UPDATING, kiln).await?.expect(Action::Update);
        api.assert_received("GET /jobs/j8");
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_plans_no_change() {
    let api = Api::start("pottery").await;
    let mut workspace = Regenerated::installed("pottery").workspace();
    workspace
        .env("POTTERY_ENDPOINT", &api.url)
        .expect_empty_plan();
}

#[test]
fn the_project_gives_the_same_provider_and_its_records_stay_fresh() {
    let project = project("pottery");
    let folder = project.path();
    for _ in ["before a regeneration", "after it"] {
        let changes = succeed(folder, "diff --deny-stale");
        assert!(changes.starts_with("0 changes"), "{changes}");
        assert!(changes.contains("2 proven on a real server"), "{changes}");
        let check = succeed(folder, "review --check");
        assert!(check.starts_with("3 sheets reviewed"), "{check}");
        assert!(!check.contains("differs"), "{check}");
        succeed(folder, "provider --sdk 0.1");
        succeed(folder, "install --mirror mirror");
    }
    let manifest = fs::read_to_string(folder.join("crate/Cargo.toml")).expect("a manifest");
    let required = format!("rust-version = {:?}", env!("CARGO_PKG_RUST_VERSION"));
    assert!(manifest.contains(&required), "{manifest}");
    for file in ["mapping.yaml", "live.fixes.yaml", "live.record.yaml"] {
        let text = fs::read_to_string(folder.join(file)).expect(file);
        assert_eq!(text, read(&format!("pottery/{file}")));
    }
}
