//! The project, the crate, the installed package, the state and the review record in `tests/compatibility/brewery`.

use super::{
    Api, Regenerated, accept_safeguards, assert_same_types, gen_in, instances, project, succeed,
};
use crate::runtime::convergence::api::text_of;
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, Core, Failure};

const BINARY: &str = "terraform-provider-brewery";
const TANK: &str = "brewery_tank.copper";

fn tank(name: &str, level: &str) -> Json {
    json!({"name": name, "label": "Köln Nord", "level": level, "valves": ["inlet"]})
}

#[tokio::test]
async fn the_package_and_its_successor_plan_and_send_as_the_release_did() -> Result<(), Failure> {
    let project = project("brewery");
    let installed = project
        .path()
        .join(format!("package/{BINARY}_v0.0.1599316"));
    super::install_runtime(&installed);
    let regenerated = Regenerated::installed("brewery");
    for binary in [regenerated.binary.clone(), installed] {
        let api = Api::start("brewery").await;
        let mut core = Core::start(&binary).await?;
        core.configure(json!({"endpoint": api.url})).await?;
        core.set_state(TANK, instances("brewery").remove(TANK));
        let plan = core.plan(TANK, tank("copper", "full")).await?;
        assert_eq!(text_of(&plan.expect(Action::NoOp).warnings), "");

        let drained = core.apply(TANK, tank("copper", "empty")).await;
        drained.map(drop).expect_err("the API refuses writes");
        api.assert_received("POST /tanks/1/drain");

        api.allow_writes();
        core.apply(TANK, tank("steel", "full"))
            .await?
            .expect(Action::Update);
        api.assert_received(
            r#"PUT /tanks/1 {"label":"Köln-Nord","name":"steel","rest":90,"valves":[{"name":"inlet"},{"name":"safety"}]}"#,
        );
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_plans_no_change() {
    let api = Api::start("brewery").await;
    let mut workspace = Regenerated::installed("brewery").workspace();
    workspace
        .env("BREWERY_ENDPOINT", &api.url)
        .expect_empty_plan();
}

#[test]
fn a_damaged_switch_in_the_lock_is_an_error() {
    let project = project("brewery");
    let lock = project.path().join("crate/model.yaml");
    let model = std::fs::read_to_string(&lock).unwrap();
    std::fs::write(
        &lock,
        model.replace(r#""then":0,"sets""#, r#""then":0,"set""#),
    )
    .unwrap();
    let output = gen_in(project.path(), "diff package/model.yaml crate")
        .output()
        .unwrap();
    let error = String::from_utf8(output.stderr).unwrap();
    let expected = "the reason `mapping.sets` of `brewery_tank` is damaged";
    assert!(
        !output.status.success() && error.contains(expected),
        "{error}"
    );
}

#[test]
fn the_project_gives_the_same_provider_and_its_sheets_stay_accepted() {
    let project = project("brewery");
    let folder = project.path();
    accept_safeguards(folder);
    for is_regenerated in [false, true] {
        let changes = succeed(folder, "diff");
        assert_same_types(&changes);
        let check = succeed(folder, "review --check");
        assert!(check.starts_with("2 sheets reviewed"), "{check}");
        // The frozen lock lacks the safeguards.
        assert_eq!(check.contains("differs"), !is_regenerated, "{check}");
        succeed(folder, "provider --out crate --sdk 0.1 --strict");
    }
}
