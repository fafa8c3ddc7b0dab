//! The project, the crate, the installed package, the state and the records in `tests/compatibility/tannery`.

use super::{Api, Regenerated, accept_safeguards, assert_same_types, instances, project, succeed};
use crate::runtime::convergence::api::text_of;
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, Core, Failure};

const BINARY: &str = "terraform-provider-tannery";
const HIDE: &str = "tannery_hide.calf";

fn hide(days: u32) -> Json {
    json!({"name": "calf", "bark": "oak", "days": days})
}

async fn api() -> Api {
    let api = Api::start("tannery").await;
    api.allow_writes();
    api.edit(|objects| objects["/sessions"] = json!({"token": "issued"}));
    api
}

#[tokio::test]
async fn the_package_and_its_successor_plan_and_send_as_the_release_did() -> Result<(), Failure> {
    let project = project("tannery");
    let installed = project
        .path()
        .join(format!("package/{BINARY}_v0.0.1967003"));
    super::install_runtime(&installed);
    let regenerated = Regenerated::installed("tannery");
    for binary in [regenerated.binary.clone(), installed] {
        let api = api().await;
        let mut core = Core::start(&binary).await?;
        let block = json!({"endpoint": api.url, "username": "tanner", "password": "sample", "site": "north"});
        core.configure(block).await?;
        for (address, instance) in instances("tannery") {
            core.set_state(&address, Some(instance));
        }
        for (address, config) in [
            (HIDE, hide(30)),
            ("tannery_vat.oak", json!({"name": "oak"})),
        ] {
            let plan = core.plan(address, config).await?;
            assert_eq!(text_of(&plan.expect(Action::NoOp).warnings), "");
        }
        api.assert_received(
            r#"POST /sessions {"site":"north","user":{"name":"tanner","password":"sample"}}"#,
        );

        core.apply(HIDE, hide(40)).await?.expect(Action::Update);
        api.assert_received(r#"PATCH /hides/1 {"days":40}"#);

        api.edit(|objects| {
            objects["/vats"] = json!({"job_id": "j7"});
            objects["/jobs/j7"] = json!({"id": "j7", "state": "done", "vat_id": "7"});
            objects["/vats/7"] = json!({"id": "7", "name": "elm"});
        });
        core.apply("tannery_vat.elm", json!({"name": "elm"}))
            .await?;
        assert_eq!(
            core.state("tannery_vat.elm").expect("a state").get("/id"),
            "7"
        );
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_plans_no_change() {
    let api = api().await;
    let mut workspace = Regenerated::installed("tannery").workspace();
    workspace
        .env("TANNERY_ENDPOINT", &api.url)
        .env("TANNERY_USERNAME", "tanner")
        .env("TANNERY_PASSWORD", "sample")
        .expect_empty_plan();
}

#[test]
fn the_project_gives_the_same_provider_and_its_resources_stay_reviewed() {
    let project = project("tannery");
    let folder = project.path();
    accept_safeguards(folder);
    for is_regenerated in [false, true] {
        let changes = succeed(folder, "diff");
        assert_same_types(&changes);
        // Its live test ran without the safeguards.
        assert!(changes.contains("stale proof: `tannery_hide`"), "{changes}");
        let check = succeed(folder, "review --check");
        assert!(check.starts_with("3 sheets reviewed"), "{check}");
        // The frozen lock lacks the safeguards.
        assert_eq!(check.contains("differs"), !is_regenerated, "{check}");
        succeed(folder, "provider --out crate --sdk 0.1 --strict");
    }
}
