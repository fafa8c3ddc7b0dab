//! `gen install`

use super::{Project, assert_has};
use crate::generation::cases;
use crate::runtime::convergence::api::{Store, document};
use fake_api::FakeApi;
use generator::declared::{self, model_file};
use serde_json::{Value as Json, json};
use std::fs;
use std::path::{Path, PathBuf};
use tfsdk_testing::terraform::{Mirror, Workspace};

const INSTALL: &str = "install --mirror mirror";

pub(super) fn project(size: &str) -> Project {
    Project::new(&widgets(size))
}

pub(super) fn widgets(size: &str) -> String {
    document("put", json!({"size": {"type": size}})).to_string()
}

fn package(installed: &Json) -> PathBuf {
    installed["package"].as_str().unwrap().into()
}

pub(super) fn version(installed: &Json) -> &str {
    installed["version"].as_str().unwrap()
}

/// How many installs have changed the provider.
fn count(installed: &Json) -> u64 {
    let patch = version(installed).strip_prefix("0.0.").unwrap();
    patch.parse::<u64>().unwrap() / 1_000_000
}

/// The model of this package, for Terraform and for OpenTofu.
fn models(installed: &Json) -> [PathBuf; 2] {
    let path = installed["package"].as_str().unwrap();
    [
        path.to_owned(),
        path.replace("terraform.io", "opentofu.org"),
    ]
    .map(|one| Path::new(&one).join("model.yaml"))
}

/// It has the printed block, and finds providers only in the mirror.
fn workspace(installed: &Json, configuration: &str) -> Workspace {
    let workspace = Workspace::with_mirror(&Mirror::new(installed["mirror"].as_str().unwrap()));
    workspace.write(
        "versions.tf",
        installed["required_providers"].as_str().unwrap(),
    );
    workspace.write("main.tf", configuration);
    workspace
}

#[test]
fn a_changed_provider_gets_the_next_version_and_an_equal_one_none() {
    let project = project("integer");
    let first = project.json(INSTALL);
    assert_eq!((count(&first), &first["written"]), (1, &json!(true)));
    let model = fs::read(&models(&first)[1]).unwrap();
    assert_eq!(project.json(INSTALL)["written"], false);
    assert_has(
        &project.text(INSTALL),
        &[
            "acme = {",
            "source  = \"acme/acme\"",
            &format!(">= {}", version(&first)),
        ],
    );

    project.write("openapi.yaml", &widgets("string"));
    let second = project.json(INSTALL);
    assert_eq!(count(&second), 2);
    assert_has(
        &fs::read_to_string(&models(&second)[0]).unwrap(),
        &["schema_version: 1"],
    );
    assert_eq!(fs::read(&models(&first)[1]).unwrap(), model);
    assert_eq!(project.json(INSTALL)["version"], second["version"]);
}

#[test]
fn the_entry_is_written_only_after_an_install_and_only_beside_the_others() {
    let (project, install) = (project("integer"), format!("{INSTALL} --out versions.tf"));
    project.write("versions.tf", "# mine");
    assert_eq!(project.text(&install), "");
    let first = project.read("versions.tf");
    assert_has(&first, &["# mine\n", "version = \"0.0.1"]);
    project.write("openapi.yaml", "paths: [");
    project.error(&install);
    assert_eq!(project.read("versions.tf"), first);
    project.write("openapi.yaml", &widgets("string"));
    project.text(&install);
    assert_has(&project.read("versions.tf"), &["version = \"0.0.2"]);
    let elsewhere = project.error(&format!("{INSTALL} --out other.tf"));
    assert_has(&elsewhere, &["--out versions.tf"]);
    assert_has(
        &project.error(&format!("{INSTALL} --out v.tf.json")),
        &["is JSON"],
    );
    project.write("versions.tf", "terraform {");
    assert_has(&project.error(&install), &["not valid HCL at line 1"]);
    assert_eq!(project.read("versions.tf"), "terraform {");
}

#[test]
fn another_namespace_has_versions_of_its_own() {
    let project = project("integer");
    project.json(INSTALL);
    project.write("openapi.yaml", &widgets("string"));
    project.write(
        "mapping.yaml",
        "provider: {registry: tf.example.com/other/acme}",
    );
    let other = project.json(INSTALL);
    assert_eq!(count(&other), 1);
    assert_has(
        &other["changes"].to_string(),
        &["moved from `acme/acme`", "schema version 1"],
    );
    assert_has(
        other["package"].as_str().unwrap(),
        &["mirror/tf.example.com/other/acme/0.0.1"],
    );
}

#[test]
fn a_failed_install_leaves_the_mirror_as_it_was() {
    let project = project("integer");
    let first = project.json(INSTALL);
    project.write(
        "mapping.yaml",
        "resources: {widget: {at: /widgets, hooks: [before_create]}}",
    );
    assert_has(
        &project.error(INSTALL),
        &["the hooks of `acme_widget`", "gen provider"],
    );

    project.write(
        "mapping.yaml",
        "resources: {widget: {at: /widgets, protect: true}}",
    );
    // The second host cannot take the new version.
    let blocked = models(&first)[1].ancestors().nth(3).unwrap().to_owned();
    fs::remove_dir_all(&blocked).unwrap();
    fs::write(&blocked, "").unwrap();
    assert_has(&project.error(INSTALL), &["cannot install into"]);
    let entries = |folder: &Path| fs::read_dir(folder).unwrap().count();
    assert_eq!(entries(&package(&first).join("../..")), 1);
    assert_eq!(entries(Path::new(first["mirror"].as_str().unwrap())), 2);
}

#[test]
fn a_damaged_package_is_written_again_only_if_its_history_survives() {
    let project = project("integer");
    let first = project.json(INSTALL);
    let good = fs::read(&models(&first)[0]).unwrap();
    fs::write(&models(&first)[0], "").unwrap();
    assert_eq!(project.json(INSTALL)["version"], first["version"]);
    assert_eq!(fs::read(&models(&first)[0]).unwrap(), good);
    let runtime_model = package(&first).join(model_file::NAME);
    let good = fs::read(&runtime_model).unwrap();
    fs::remove_file(&runtime_model).unwrap();
    assert_eq!(project.json(INSTALL)["version"], first["version"]);
    assert_eq!(fs::read(&runtime_model).unwrap(), good);
    for model in models(&first) {
        fs::write(model, "").unwrap();
    }
    fs::remove_file(project.0.path().join("acme_acme.lock.yaml")).unwrap();
    assert_has(&project.error(INSTALL), &["is damaged", "--no-lock"]);
    assert_eq!(count(&project.json(&format!("{INSTALL} --no-lock"))), 2);
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_applies_with_aliases_and_upgrades_the_state() {
    let serve = || FakeApi::scripted_with(Store::default(), Store::respond);
    let (east, west) = (serve(), serve());
    let configuration = format!(
        r#"
provider "acme" {{ endpoint = "{}" }}
provider "acme" {{
  alias       = "west"
  endpoint    = "{}"
  max_retries = 0
}}
resource "acme_widget" "east" {{
  name = "a"
  size = 1
}}
resource "acme_widget" "west" {{
  provider = acme.west
  name     = "b"
}}
data "acme_widget" "none" {{
  id               = "w9"
  ignore_not_found = true
}}
"#,
        east.url, west.url
    );
    let project = project("integer");
    let mut workspace = workspace(&project.json(INSTALL), &configuration);
    workspace.init().success();
    workspace.apply().success();
    assert_eq!(
        workspace.attributes("data.acme_widget.none").unwrap()["exists"],
        false
    );
    for (server, name) in [(&east, "a"), (&west, "b")] {
        let created = Vec::from_iter(
            server
                .take()
                .into_iter()
                .filter(|(line, _)| line == "POST /widgets"),
        );
        assert_eq!((created.len(), &created[0].1["name"]), (1, &json!(name)));
    }

    project.write(
        "mapping.yaml",
        "resources: {widget: {at: /widgets, attributes: {size: {type: string}}}}",
    );
    let second = project.json(INSTALL);
    drop(fs::remove_file(project.0.path().join("openapi.yaml")));
    // The lock file still holds for the first version.
    workspace.init().success();
    workspace.expect_empty_plan();
    assert_has(
        &workspace.run(&["init", "-upgrade"]).success().text(),
        &[&format!("v{}", version(&second))],
    );
    workspace
        .run(&["apply", "-refresh-only", "-auto-approve"])
        .success();
    assert_eq!(
        workspace.attributes("acme_widget.east").unwrap()["size"],
        "1"
    );
    workspace.env("TF_LOG_PROVIDER", "DEBUG");
    assert_has(&workspace.destroy().success().text(), &["DELETE"]);
}

#[test]
fn the_runtime_declares_what_the_whole_model_does() {
    let folder = tempfile::tempdir().unwrap();
    for model in cases::lowered().iter().map(|case| &case.model) {
        let text = model_file::text(model).unwrap();
        fs::write(folder.path().join(model_file::NAME), text).unwrap();
        let loaded = model_file::load(folder.path()).unwrap();
        let [whole, served] =
            [model, &loaded].map(|model| format!("{:#?}", declared::provider(model)));
        let difference = whole.lines().zip(served.lines()).find(|(a, b)| a != b);
        assert_eq!(difference, None, "{}", model.title);
    }
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_reports_a_damaged_or_newer_model() {
    let project = project("integer");
    let installed = project.json(INSTALL);
    let good = fs::read_to_string(package(&installed).join(model_file::NAME)).unwrap();
    let newer = r#"{"crc32":"d85359d8","model":{"format_version":99}}"#;
    for (text, expected) in [
        (good[..good.len() / 2].to_owned(), "is damaged"),
        (good.replace("/widgets", "/gadgets"), "is damaged"),
        (format!("{newer}\n"), "too new"),
    ] {
        for model in models(&installed) {
            fs::write(model.with_file_name(model_file::NAME), &text).unwrap();
        }
        let workspace = workspace(
            &installed,
            "resource \"acme_widget\" \"w\" { name = \"a\" }",
        );
        workspace.init().success();
        let output = workspace.validate().failure(expected).text();
        assert!(!output.contains("panic"), "{output}");
    }
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_takes_controls_from_the_environment_unless_the_block_has_them() {
    let server = FakeApi::scripted(|_, _| (400, json!({"message": "Table is busy"})));
    let project = project("integer");
    let installed = project.json(INSTALL);
    for (block, texts, requests) in [
        ("", "deadlock\nbusy", 2),
        ("", r#"["deadlock", "busy"]"#, 2),
        ("", "deadlock", 1),
        ("max_retries = 0", "busy", 1),
    ] {
        let configuration = format!(
            "provider \"acme\" {{\nendpoint = \"{}\"\n{block}\n}}\ndata \"acme_widget\" \"w\" {{ id = \"w1\" }}",
            server.url
        );
        let mut workspace = workspace(&installed, &configuration);
        workspace
            .env("ACME_MAX_RETRIES", "1")
            .env("ACME_RETRY_ON_ERRORS", texts);
        workspace.init().success();
        workspace.run(&["plan"]).failure("busy");
        assert_eq!(server.take().len(), requests, "{block} {texts}");
    }
}
