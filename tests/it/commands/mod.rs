//! The commands that help to write a mapping, run as a user runs them.

mod acceptance;
mod cookbook;
mod corrections;
mod coverage;
mod explain;
mod expressions;
mod false_failures;
mod findings;
mod guidance;
mod help;
mod import;
mod import_credentials;
mod import_keys;
mod import_references;
mod import_selection;
mod init;
mod install;
mod install_consent;
mod install_history;
mod install_teams;
mod large_documents;
mod likely_secrets;
mod lock_handover;
mod manual;
mod mismatches;
mod named_operations;
mod one_lock;
mod one_provider;
mod opt_in;
mod origins;
mod overview;
mod pages;
mod preview;
mod project;
mod readme;
mod repetition;
mod report;
mod review;
mod secret_values;
mod set;
mod speakeasy;
mod speakeasy_shapes;
mod stainless;
mod stainless_security;
mod stated;
mod suspected_secrets;
mod tasks;
mod test;
mod verdicts;
mod watch;

use serde_json::Value;
use std::process::{Command, Output};
use tests::build;

/// A folder with an `openapi.yaml`.
pub(crate) struct Project(tempfile::TempDir);

const GARDEN: &str = include_str!("garden.yaml");

impl Project {
    pub(crate) fn new(document: &str) -> Self {
        let project = Self(tempfile::tempdir().expect("a folder"));
        project.write("openapi.yaml", document);
        project
    }

    pub(crate) fn write(&self, file: &str, text: &str) {
        std::fs::write(self.0.path().join(file), text).expect("written");
    }

    pub(crate) fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.0.path().join(file)).expect(file)
    }

    pub(crate) fn command(&self, words: &str) -> Command {
        let mut command = Command::new(build::program("gen"));
        command
            .args(words.split(' '))
            .args(["--spec", "openapi.yaml"])
            .current_dir(self.0.path());
        command
    }

    fn output(&self, words: &str, code: i32) -> Output {
        let output = self.command(words).output().expect("gen runs");
        assert_eq!(
            output.status.code(),
            Some(code),
            "gen {words}: {}",
            String::from_utf8_lossy(&output.stderr)
        );
        output
    }

    pub(crate) fn text(&self, words: &str) -> String {
        String::from_utf8(self.output(words, 0).stdout).expect("UTF-8")
    }

    fn error(&self, words: &str) -> String {
        String::from_utf8(self.output(words, 1).stderr).expect("UTF-8")
    }

    pub(crate) fn json(&self, words: &str) -> Value {
        serde_json::from_str(&self.text(&format!("{words} --format json"))).expect("JSON")
    }

    /// Packages the provider for this machine.
    fn release(&self, version: &str) {
        let system = std::env::consts::OS.replace("macos", "darwin");
        let processor = std::env::consts::ARCH
            .replace("x86_64", "amd64")
            .replace("aarch64", "arm64");
        self.text(&format!(
            "package --version {version} --platform {system}_{processor} --uncompressed"
        ));
    }

    /// The model without the reasons for it.
    fn decided(&self) -> Value {
        fn strip(value: &mut Value) {
            if let Value::Object(members) = value {
                members.remove("reasons");
                members.values_mut().for_each(strip);
            }
        }
        let mut model = self.json("model");
        strip(&mut model);
        model
    }
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
}

fn elements(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

#[test]
fn every_command_has_a_man_page_with_an_example() {
    let folder = tempfile::tempdir().expect("a folder");
    let status = Command::new(build::program("gen"))
        .args(["man", "--out"])
        .arg(folder.path())
        .status();
    assert!(status.expect("gen runs").success());
    assert!(folder.path().join("gen-explain.1").is_file());
    for page in folder.path().read_dir().expect("a folder") {
        let page = std::fs::read_to_string(page.expect("an entry").path()).expect("text");
        assert_has(&page, &[".TH gen", "Example"]);
    }
}

#[test]
fn a_delete_that_does_not_name_the_object_is_reported() {
    let project = Project::new(GARDEN);
    project.write(
        "mapping.yaml",
        "resources: {bed: {delete: DELETE /v1/weeds}}",
    );
    assert_has(
        &project.error("model --strict"),
        &["may delete all of them"],
    );
}

#[test]
fn the_crate_quotes_keywords_in_examples_and_has_no_default_of_a_secret() {
    let document = GARDEN
        .replace("example: swordfish", "default: swordfish")
        .replace("required: [name]", "required: [name, soil]")
        .replace(
            "sandShare: {type: number}",
            "for: {type: number}\n          required: [for]",
        );
    let files = Project::new(&document).text("provider --print --sdk 1");
    assert_has(&files, &["    \"for\" = ", "==> tests/openapi.json"]);
    assert!(!files.contains("swordfish"));
}

#[test]
fn a_crate_keeps_the_checkout_that_it_was_given() {
    let project = Project::new(GARDEN);
    std::fs::create_dir(project.0.path().join("tfsdk-rest")).expect("a folder");
    project.write("tfsdk-rest/Cargo.toml", "name = \"tfsdk-rest\"");
    project.text("provider --out out --sdk tfsdk-rest");
    assert_has(&project.text("provider --out out --check"), &["up to date"]);
}

#[test]
fn relations_that_contradict_each_other_are_an_error() {
    let project = Project::new(GARDEN);
    project.write(
        "mapping.yaml",
        "resources: {bed: {relations: [{requires: {a: [b], b: [c]}}, {conflicts: [a, c]}]}}",
    );
    let error = project.error("model");
    assert_has(
        &error,
        &["no configuration can set `a`", "both `a` and `c`"],
    );
    assert!(!error.contains("can set `b`"), "{error}");
}

#[test]
fn a_secret_that_is_required_but_not_described_is_sensitive() {
    let document =
        crate::commands::acceptance::FARM.replace("required: [name]", "required: [name, password]");
    let model = Project::new(&document).json("model");
    assert_eq!(
        model["resources"]["farm_cow"]["attributes"]["password"]["sensitive"],
        true
    );
}

#[test]
fn copies_of_examples_stay_and_removed_files_are_named() {
    let project = Project::new(crate::commands::acceptance::FARM);
    project.text("provider --out out --sdk 1");
    let example = project.read("out/examples/provider/provider.tf");
    std::fs::create_dir_all(project.0.path().join("out/docs/guides")).expect("a folder");
    let copies = [
        "out/docs/guides/start.md",
        "out/provider.tf",
        "out/examples/resources/farm_cow/herd.tf",
    ];
    for path in copies {
        project.write(path, &example);
    }
    let report = project.text("provider --out out --sdk 1 --no-lock --name ranch");
    assert_has(
        &report,
        &["removed examples/resources/farm_cow/resource.tf"],
    );
    for path in copies {
        assert_eq!(project.read(path), example);
    }
    let left = project.0.path().join("out/examples/resources/farm_barn");
    assert!(!left.exists());
}

#[test]
fn a_cycle_through_referenced_properties_ends() {
    let cycle = "        twin: {type: object, properties: {$ref: '#/components/schemas/Named/properties'}}\n";
    let project = Project::new(&format!("{}{cycle}", crate::commands::acceptance::FARM));
    assert_has(&project.text("test"), &["2 passed"]);
}

#[test]
fn pages_state_the_default_that_the_server_applies() {
    let more = "        legs: {type: integer, default: 4}\n";
    let project = Project::new(&format!("{}{more}", crate::commands::acceptance::FARM));
    project.text("provider --out out --sdk 1");
    assert_has(
        &project.read("out/docs/resources/cow.md"),
        &[
            "Changing any argument replaces the cow.",
            "`legs` (Number, Computed until set) Defaults to `4`.",
        ],
    );
}
