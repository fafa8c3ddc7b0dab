//! The mapping, the crate, the installed package, the state and the review record in `tests/compatibility/bakery`.

use super::{
    Api, REGENERATE, Regenerated, accept_safeguards, assert_same_types, gen_in, instances, project,
    read, succeed,
};
use crate::runtime::convergence::api::text_of;
use serde_json::{Value as Json, json};
use std::path::Path;
use tfsdk_testing::{Action, Core, Failure};

const BINARY: &str = "terraform-provider-bakery";
const LOAF: &str = "bakery_loaf.rye";
const OVEN: &str = "bakery_oven.stone";

async fn start(binary: &Path, block: Json) -> Result<Core, Failure> {
    let mut core = Core::start(binary).await?;
    core.configure(block).await?;
    for (address, instance) in instances("bakery") {
        core.set_state(&address, Some(instance));
    }
    Ok(core)
}

fn loaf() -> Json {
    json!({"name": "rye", "grains": ["rye", "spelt"], "dough": {"weight": 2}, "announce": true})
}

fn oven(level: u8) -> Json {
    json!({"name": "stone", "trays": [{"label": "top", "level": 1}, {"label": "bottom", "level": level}]})
}

#[test]
fn the_state_has_the_private_data_that_this_release_added() {
    let private: Json = serde_json::from_slice(&instances("bakery")[LOAF].private).expect("JSON");
    assert_eq!(private["unset_scopes"], json!(["team_id"]));
    assert_eq!(private["observed"]["/fresh"]["lowered"], true);
}

#[tokio::test]
async fn the_package_and_its_successor_plan_and_send_as_the_release_did() -> Result<(), Failure> {
    let project = project("bakery");
    let installed = project
        .path()
        .join(format!("package/{BINARY}_v0.0.1103616"));
    super::install_runtime(&installed);
    let regenerated = Regenerated::installed("bakery");
    for binary in [regenerated.binary.clone(), installed] {
        let api = Api::start("bakery").await;
        let mut core = start(&binary, json!({"endpoint": api.url})).await?;
        for (address, config) in [(LOAF, loaf()), (OVEN, oven(2))] {
            let plan = core.plan(address, config).await?;
            assert_eq!(
                text_of(&plan.expect(Action::NoOp).warnings),
                "",
                "{address}"
            );
        }

        core.apply(OVEN, oven(3))
            .await
            .map(drop)
            .expect_err("the API refuses writes");
        api.assert_received(r#"PATCH /ovens/2/trays/4 {"label":"bottom","level":3}"#);

        api.allow_writes();
        let changed = json!({"name": "rye", "grains": ["oat", "rye"], "dough": {"weight": 3}, "announce": false});
        core.apply(LOAF, changed).await?.expect(Action::Update);
        api.assert_received(r#"PATCH /loaves/1 {"dough":{"weight":3000},"grains":"oat,rye","name":"rye","reason":"terraform"}"#);
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_plans_no_change() {
    let api = Api::start("bakery").await;
    let mut workspace = Regenerated::installed("bakery").workspace();
    workspace
        .env("BAKERY_ENDPOINT", &api.url)
        .expect_empty_plan();
}

#[test]
fn the_mapping_gives_the_same_provider() {
    let project = project("bakery");
    let folder = project.path();
    for command in [REGENERATE, "install --spec openapi.yaml --mirror mirror"] {
        let output = succeed(folder, command);
        assert!(!output.contains("breaking change"), "{output}");
    }
    for model in ["crate", "example.com_test_bakery.lock.yaml"] {
        let changes = succeed(folder, &format!("diff package/model.yaml {model}"));
        assert_same_types(&changes);
    }
}

#[test]
fn the_sheets_stay_accepted_until_an_expression_changes() {
    let project = project("bakery");
    let (folder, check) = (project.path(), "review --spec openapi.yaml --check");
    accept_safeguards(folder);
    assert!(succeed(folder, check).contains("3 sheets reviewed"));
    let changed = read("bakery/mapping.yaml").replace("1000", "1024");
    std::fs::write(folder.join("mapping.yaml"), changed).expect("written");
    let output = gen_in(folder, check).output().expect("gen runs");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert!(!output.status.success(), "{text}");
    assert!(text.contains("loaf") && !text.contains("oven"), "{text}");
}
