//! The project, the installed package, the state, the records and the release in `tests/compatibility/vineyard`.

use super::{Api, Regenerated, copy, frozen, gen_in, instances, project, read, succeed};
use crate::publishing::package::write_runtimes;
use serde_json::{Value as Json, json};
use std::fs;
use std::path::Path;
use tfsdk_testing::{Core, Failure};

const TWINS: &str = "vineyard_press.twins";
const MIXED: &str = "vineyard_press.mixed";
const IMPORTED: &str = "vineyard_press.imported";

/// The arguments of `address` in `main.tf`.
fn configuration(address: &str) -> Json {
    let valve = |token| json!({"token_wo": token, "token_wo_version": 1});
    let sensor =
        |label, secret| json!({"label": label, "secret_wo": secret, "secret_wo_version": 1});
    let mut arguments = json!({
        "name": address.trim_start_matches("vineyard_press."),
        "valves": {"80": valve("second"), "443": valve("third")},
    });
    if address == MIXED {
        arguments["password"] = json!("first");
        arguments["valves"]["80"] = json!({"token": "second"});
    } else {
        arguments["password_wo"] = json!("first");
        arguments["password_wo_version"] = json!(1);
    }
    if address == TWINS {
        arguments["sensors"] = json!([sensor("in", "fourth"), sensor("out", "fifth")]);
    }
    arguments
}

async fn start(binary: &Path, api: &Api) -> Result<Core, Failure> {
    let mut core = Core::start(binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("vineyard") {
        core.set_state(&address, Some(instance));
    }
    Ok(core)
}

fn last_body(api: &Api) -> Json {
    let requests = api.requests();
    let put = requests.iter().rfind(|line| line.starts_with("PUT "));
    let body = put.and_then(|line| line.splitn(3, ' ').last());
    body.expect("a PUT").parse().expect("JSON")
}

#[test]
fn the_state_has_the_private_data_of_twins_and_keyed_maps() {
    let stored = &instances("vineyard")[IMPORTED].private;
    let private: Json = serde_json::from_slice(stored).expect("JSON");
    assert_eq!(private["order"], json!({"valves": ["443", "80"]}));
    assert!(private["twins"]["valves.token@valves[0]"].is_string());
}

#[tokio::test]
async fn the_package_and_its_successor_repeat_the_secrets_of_the_stored_digests()
-> Result<(), Failure> {
    let (project, regenerated) = (project("vineyard"), Regenerated::installed("vineyard"));
    let package = project.path().join("package");
    let installed = package.join("terraform-provider-vineyard_v0.0.1272909");
    super::install_runtime(&installed);
    let valves =
        [(80, "second"), (443, "third")].map(|(port, token)| json!({"port": port, "token": token}));
    for binary in [&regenerated.binary, &installed] {
        let api = Api::start("vineyard").await;
        api.allow_writes();
        let mut core = start(binary, &api).await?;
        for (address, order) in [(TWINS, [0, 1]), (MIXED, [0, 1]), (IMPORTED, [1, 0])] {
            let mut arguments = configuration(address);
            core.plan(address, arguments.clone()).await?.expect_empty();
            arguments["name"] = json!("renamed");
            core.apply(address, arguments).await?;
            let body = last_body(&api);
            assert_eq!(body["password"], "first", "{address}");
            assert_eq!(body["valves"], json!(order.map(|index| &valves[index])));
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_value_that_differs_from_its_stored_digest_is_not_sent() -> Result<(), Failure> {
    let (api, regenerated) = (
        Api::start("vineyard").await,
        Regenerated::installed("vineyard"),
    );
    api.allow_writes();
    let mut core = start(&regenerated.binary, &api).await?;
    for address in [TWINS, MIXED, IMPORTED] {
        let mut arguments = configuration(address);
        arguments["name"] = json!("renamed");
        arguments["valves"]["443"]["token_wo"] = json!("second");
        assert!(core.apply(address, arguments).await.is_err(), "{address}");
    }
    let requests = api.requests();
    assert!(requests.iter().all(|line| line.starts_with("GET ")));
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_plans_no_change() {
    let api = Api::start("vineyard").await;
    let mut workspace = Regenerated::installed("vineyard").workspace();
    workspace
        .env("VINEYARD_ENDPOINT", &api.url)
        .expect_empty_plan();
}

#[test]
fn the_project_gives_the_same_provider_and_its_records_stay_fresh() {
    let project = project("vineyard");
    let folder = project.path();
    for _ in ["before a regeneration", "after it"] {
        let changes = succeed(folder, "diff --deny-stale");
        assert!(changes.starts_with("0 changes"), "{changes}");
        let check = succeed(folder, "review --check");
        assert!(check.starts_with("2 sheets reviewed"), "{check}");
        succeed(folder, "provider --sdk 0.2");
        succeed(folder, "install --mirror installed");
    }
    let record = fs::read_to_string(folder.join("live.record.yaml")).expect("a record");
    assert_eq!(record, read("vineyard/live.record.yaml"));
}

#[test]
fn the_next_release_follows_the_record_and_joins_the_mirror() {
    const PACKAGE: &str = "package --runtimes runtimes --version";
    let project = project("vineyard");
    let folder = project.path();
    let mirror = folder.join("dist/mirror/example.com/test/vineyard");
    copy(&frozen("vineyard/mirror"), &mirror);
    write_runtimes(&folder.join("runtimes"));
    fs::write(folder.join("LICENSE"), "Terms of the provider").expect("written");

    let mapping = read("vineyard/mapping.yaml");
    let renamed = format!("{mapping}      name: {{rename: title}}\n");
    fs::write(folder.join("mapping.yaml"), renamed).expect("written");
    let breaking = gen_in(folder, &format!("{PACKAGE} 1.3.0")).output();
    let breaking = breaking.expect("gen runs");
    let printed = String::from_utf8_lossy(&breaking.stderr);
    assert!(
        !breaking.status.success() && printed.contains("1.2.0"),
        "{printed}"
    );

    fs::write(folder.join("mapping.yaml"), mapping).expect("written");
    let unchanged = succeed(folder, "diff --released");
    assert!(unchanged.starts_with("0 changes"), "{unchanged}");

    // The record of the live test has a failed import.
    let failed = gen_in(folder, &format!("{PACKAGE} 1.3.0")).output();
    let failed = failed.expect("gen runs");
    let printed = String::from_utf8_lossy(&failed.stderr);
    assert!(
        !failed.status.success() && printed.contains("failed for `vineyard_press`"),
        "{printed}"
    );
    assert!(!folder.join("dist/1.3.0").exists());
    let waiver = "resources: {vineyard_press: {skip: an import has no secrets}}";
    fs::write(folder.join("overrides.yaml"), waiver).expect("written");
    let waived = succeed(folder, &format!("{PACKAGE} 1.3.0"));
    assert!(waived.contains("an import has no secrets"), "{waived}");
    let text = |name| fs::read_to_string(mirror.join(name)).expect("a file of the mirror");
    let index: Json = text("index.json").parse().expect("JSON");
    assert_eq!(index, json!({"versions": {"1.2.0": {}, "1.3.0": {}}}));
    assert_eq!(text("1.2.0.json"), read("vineyard/mirror/1.2.0.json"));
}
