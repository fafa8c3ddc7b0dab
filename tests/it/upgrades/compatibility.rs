//! What users of each release wrote and stored, in `tests/compatibility`, with the current code.

mod api;
mod apiary;
mod badges;
mod bakery;
mod brewery;
mod cellar;
mod dairy;
mod harbour;
mod matrix;
mod mill;
mod orchard;
mod pottery;
mod quay;
mod regenerated;
mod retired;
mod shop;
mod tannery;
mod vineyard;
mod wharf;

use api::Api;
use base64::prelude::{BASE64_STANDARD, Engine};
use generator::declared::model_file;
use generator::model::Provider;
use generator::source::from_yaml;
use regenerated::{Regenerated, confirm_hooks};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use tests::build::{program, root};
use tfsdk_testing::terraform::Workspace;
use tfsdk_testing::{Action, Core, Failure, Instance};

const REGENERATE: &str = concat!(
    "provider --spec openapi.yaml --out crate --sdk ",
    env!("CARGO_PKG_VERSION")
);

fn frozen(path: &str) -> PathBuf {
    root().join("tests/compatibility").join(path)
}

fn read(path: &str) -> String {
    fs::read_to_string(frozen(path)).expect(path)
}

fn read_json(path: &str) -> Json {
    serde_json::from_str(&read(path)).expect(path)
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a folder") {
        let entry = entry.expect("an entry");
        let (from, to) = (entry.path(), to.join(entry.file_name()));
        if from.is_dir() {
            copy(&from, &to);
        } else {
            fs::copy(from, to).expect("a copy");
        }
    }
}

/// A copy of a fixture that a test may change.
fn project(fixture: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    copy(&frozen(fixture), folder.path());
    folder
}

/// Makes today's runtime serve the stored model of a package, in place of the executable that its release put there.
fn install_runtime(executable: &Path) {
    fs::copy(program("gen"), executable).expect("a copy");
    let stored = fs::read_to_string(executable.with_file_name("model.yaml")).expect("a model");
    let mut model: Provider = from_yaml(&stored).expect("a stored model");
    model.link().expect("its shared objects");
    let text = model_file::text(&model).expect("JSON");
    fs::write(executable.with_file_name(model_file::NAME), text).expect("written");
}

fn gen_in(folder: &Path, arguments: &str) -> Command {
    let mut command = Command::new(program("gen"));
    command.args(arguments.split(' ')).current_dir(folder);
    command
}

fn succeed(folder: &Path, arguments: &str) -> String {
    let output = gen_in(folder, arguments).output().expect("gen runs");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert!(output.status.success(), "gen {arguments}: {text}");
    text
}

/// The output of `gen diff` changes no type. The provider gains safeguards, and optional arguments.
#[track_caller]
fn assert_same_types(diff: &str) {
    assert!(diff.contains(", 0 breaking"), "{diff}");
    let mut changes = diff.lines().filter(|line| line.starts_with("compatible"));
    assert!(
        changes.all(|line| line.starts_with("compatible  provider `")),
        "{diff}"
    );
}

/// Of the accepted sheets, only the provider's has changed, which now has the safeguards. Accepts that.
#[track_caller]
fn accept_safeguards(folder: &Path) {
    let output = gen_in(folder, "review --spec openapi.yaml --check").output();
    let text = String::from_utf8(output.expect("gen runs").stdout).expect("UTF-8");
    assert!(
        text.starts_with("changed since the review: provider\n"),
        "{text}"
    );
    succeed(folder, "review --spec openapi.yaml --accept provider");
}

fn instances(provider: &str) -> BTreeMap<String, Instance> {
    let state = read_json(&format!("{provider}/state.json"));
    let text = |value: &Json| value.as_str().unwrap_or_default().to_owned();
    let resources = state["resources"].as_array().expect("resources").iter();
    let instances = resources.map(|resource| {
        let stored = &resource["instances"][0];
        let instance = Instance {
            schema_version: stored["schema_version"].as_i64().expect("a version"),
            attributes: stored["attributes"].to_string(),
            private: BASE64_STANDARD
                .decode(text(&stored["private"]))
                .expect("base 64")
                .into(),
            tainted: stored["status"] == "tainted",
        };
        (
            text(&resource["type"]) + "." + &text(&resource["name"]),
            instance,
        )
    });
    instances.collect()
}

#[test]
fn mappings_and_models_load_and_give_no_breaking_change() {
    for (folder, model) in [
        ("apiary", "crate/model.yaml"),
        ("apiary", "package/model.yaml"),
        ("bakery", "crate/model.yaml"),
        ("bakery", "package/model.yaml"),
        ("brewery", "crate/model.yaml"),
        ("brewery", "package/model.yaml"),
        ("cellar", "crate/model.yaml"),
        ("cellar", "package/model.yaml"),
        ("dairy", "package/model.yaml"),
        ("depot", "crate/model.yaml"),
        ("forge", "crate/model.yaml"),
        ("foundry", "crate/model.yaml"),
        ("harbour", "crate/model.yaml"),
        ("kiosk", "model.yaml"),
        ("mill", "crate/model.yaml"),
        ("mill", "package/model.yaml"),
        ("orchard", "crate/model.yaml"),
        ("orchard", "package/model.yaml"),
        ("pottery", "crate/model.yaml"),
        ("pottery", "package/model.yaml"),
        ("tannery", "crate/model.yaml"),
        ("tannery", "package/model.yaml"),
        ("vineyard", "crate/model.yaml"),
        ("vineyard", "package/model.yaml"),
        ("wharf", "model.yaml"),
    ] {
        let changes = succeed(
            &frozen(folder),
            &format!("diff {model} --spec openapi.yaml"),
        );
        assert!(changes.contains(", 0 breaking"), "{changes}");
        // Their hooks need an upgrade step, which `retired` checks.
        if ["depot", "forge", "foundry", "harbour", "kiosk"].contains(&folder) {
            continue;
        }
        let out = project(folder);
        succeed(
            out.path(),
            &format!("provider --model {model} --out replayed --sdk 0.1"),
        );
        let changes = succeed(out.path(), &format!("diff {model} replayed"));
        let is_remark =
            |line: &&str| line.starts_with("review: ") || line.starts_with("not compared: ");
        let changes = changes.lines().filter(|line| !is_remark(line));
        assert_eq!(Vec::from_iter(changes), ["0 changes, 0 breaking"]);
    }
}

#[test]
fn the_crate_regenerates_and_keeps_its_history_and_the_users_files() {
    let folder = tempfile::tempdir().expect("a folder");
    let folder = folder.path();
    copy(&frozen("depot"), folder);
    confirm_hooks(folder);
    let output = succeed(folder, REGENERATE);
    assert!(!output.contains("breaking change"), "{output}");
    succeed(folder, &format!("{REGENERATE} --check"));
    let both = |file: &str| {
        [&frozen("depot"), folder]
            .map(|root| fs::read_to_string(root.join("crate").join(file)).expect(file))
    };
    for file in [
        "src/hooks/label.rs",
        "tests/overrides.yaml",
        "tests/known_failures.yaml",
    ] {
        let [before, after] = both(file);
        assert_eq!(before, after);
    }
    for text in both("model.yaml") {
        let model: Json = serde_yaml::from_str(&text).expect("YAML");
        assert_eq!(
            model["resources"]["depot_locker"]["state"]["upgrades"][0],
            json!({"version": 1, "derived": [{"to_integer": "size"}]})
        );
    }
}

#[test]
fn the_states_have_every_kind_of_private_data() {
    let all = ["depot", "notes"].into_iter().flat_map(instances);
    let stored = all
        .filter_map(|(_, one)| serde_json::from_slice::<BTreeMap<String, Json>>(&one.private).ok());
    let keys: BTreeSet<_> = stored.flat_map(BTreeMap::into_keys).collect();
    assert_eq!(
        Vec::from_iter(keys),
        [
            "author",
            "created",
            "etag",
            "singleton",
            "underway",
            "write_only"
        ]
    );
}

/// The provider `depot` with its frozen state.
async fn start(provider: &Regenerated, api: &Api) -> Result<Core, Failure> {
    let mut core = Core::start(&provider.binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("depot") {
        core.set_state(&address, Some(instance));
    }
    Ok(core)
}

#[tokio::test]
async fn private_data_keeps_its_meaning() -> Result<(), Failure> {
    const LOCKER: &str = "depot_locker.created";
    let api = Api::start("depot").await;
    let mut core = start(&Regenerated::installed("depot"), &api).await?;
    let locker = |pin: &str, seal: Option<&str>| json!({"name": "first", "size": 3, "tags": ["a", "b"], "door": {"colour": "red"}, "pin": pin, "seal": seal});
    core.plan(LOCKER, locker("1234", None))
        .await?
        .expect_empty();
    assert_eq!(
        core.state(LOCKER).expect("a state").get("/token"),
        "shown-once"
    );
    assert_eq!(
        core.plan(LOCKER, locker("4321", None)).await?.action,
        Action::Update
    );
    // Only `created` shows that the object has no seal.
    assert_eq!(
        core.plan(LOCKER, locker("1234", Some("wax"))).await?.action,
        Action::Replace
    );

    core.plan("depot_van.interrupted", json!({"name": "interrupted"}))
        .await?
        .expect_empty();
    api.assert_received("GET /jobs/interrupted");
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn the_regenerated_provider_plans_empty_and_sends_the_stored_etag() {
    let api = Api::start("depot").await;
    // No hook removes the prefix, or finds the printed text.
    api.edit(|all| all["/labels/1"] = json!({"id": "1", "text": "fragile"}));
    let mut workspace = Regenerated::installed("depot").workspace();
    workspace
        .env("DEPOT_ENDPOINT", &api.url)
        .expect_empty_plan();
    workspace
        .run(&[
            "destroy",
            "-auto-approve",
            "-refresh=false",
            "-target=depot_locker.created",
        ])
        .failure("400");
    api.assert_received("DELETE /lockers/1 \"v1\"");
}

#[tokio::test]
#[ignore = "slow"]
async fn the_hooks_compile_and_run() -> Result<(), Failure> {
    let api = Api::start("depot").await;
    let mut core = start(&Regenerated::compiled("depot"), &api).await?;
    core.plan("depot_label.hooked", json!({"text": "fragile"}))
        .await?
        .expect_empty();
    api.assert_received("GET /labels/1?view=full");
    Ok(())
}

#[test]
#[ignore = "needs Terraform"]
fn the_hand_written_provider_plans_empty_and_keeps_its_private_data() {
    let workspace = Workspace::with_override("notes", &program("compatibility-notes"));
    copy(&frozen("notes"), workspace.path());
    workspace.write("terraform.tfstate", &read("notes/state.json"));
    workspace.expect_empty_plan();
    workspace.apply().success();
    let [before, after] = ["state.json", "terraform.tfstate"].map(|file| {
        let state: Json =
            serde_json::from_slice(&fs::read(workspace.path().join(file)).expect(file))
                .expect("JSON");
        state["resources"][0]["instances"][0]["private"].clone()
    });
    assert_eq!(before, after);
}
