//! Every command means the locked provider, unless a flag says otherwise.

use super::project::run;
use super::{Project, assert_has};
use serde_json::Value as Json;
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use tests::build;

const DOCUMENT: &str = r"
openapi: 3.0.3
info: {title: Acme, version: '1'}
paths:
  /trays:
    post:
      requestBody: &body {content: {application/json: {schema: {$ref: '#/components/schemas/Tray'}}}}
      responses: &one {'200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Tray'}}}}}
  /trays/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *one}
    patch: {requestBody: *body, responses: *one}
    delete: {responses: {'204': {description: Deleted}}}
components:
  schemas:
    Tray:
      type: object
      required: [name]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        stops: {type: array, items: {type: string}}
";
const MANIFEST: &str = "gen.project.yaml";
const PROVIDER: &str = "provider --sdk 1";
const INSTALL: &str = "install --mirror plugins";
const CRATE: &str = "generated/terraform-provider-acme";
const USING: &str = "using the lock";

fn drafted() -> Project {
    let project = Project::new(DOCUMENT);
    project.text("init");
    project
}

/// `command` has locked `stops` as a list, and the document alone now gives a set.
fn locked_by(command: &str) -> Project {
    let project = drafted();
    run(&project, "", command, 0);
    let unique = DOCUMENT.replace("type: array,", "type: array, uniqueItems: true,");
    project.write("openapi.yaml", &unique);
    project
}

/// `list` or `set`
fn kind_of_stops(project: &Project, options: &str) -> String {
    let model = run(project, "", &format!("model --format json{options}"), 0).out;
    let model: Json = serde_json::from_str(&model).expect("JSON");
    let kind = model["resources"]["acme_tray"]["attributes"]["stops"]["kind"].as_object();
    kind.expect("a collection").keys().cloned().collect()
}

#[test]
fn a_project_means_its_lock_unless_a_flag_says_otherwise() {
    for command in [PROVIDER, "provider --sdk 1 --out crates/acme", INSTALL] {
        let project = locked_by(command);
        assert_eq!(kind_of_stops(&project, ""), "list");
        assert_eq!(kind_of_stops(&project, " --spec openapi.yaml"), "list");
        for options in [" --no-lock", " --update"] {
            assert_eq!(kind_of_stops(&project, options), "set", "{options}");
        }
        for words in ["test", "coverage", "review", "explain tray", "model"] {
            let notes = run(&project, "infra", words, 0).err;
            assert_eq!(notes.matches(USING).count(), 1, "{words}: {notes}");
            assert!(
                !notes.contains("differs") && !notes.contains("compiling"),
                "{notes}"
            );
            let fresh = run(&project, "", &format!("{words} --no-lock"), 0).err;
            assert_has(
                &fresh,
                &["differs from the project's lock", "omit `--no-lock`"],
            );
        }
    }
}

#[test]
fn the_retired_key_still_parses() {
    for line in ["use_lock: true\n", "use_lock: false\n"] {
        let project = locked_by(PROVIDER);
        project.write(MANIFEST, &(project.read(MANIFEST) + line));
        assert_eq!(kind_of_stops(&project, ""), "list");
    }
}

#[test]
fn a_diff_finds_the_lock_of_an_install_by_the_inferred_name() {
    let project = drafted();
    project.write("mapping.yaml", "version: 7\n");
    run(&project, "", INSTALL, 0);
    assert_has(&run(&project, "", "diff", 0).out, &["0 changes"]);
    let unique = DOCUMENT.replace("type: array,", "type: array, uniqueItems: true,");
    project.write("openapi.yaml", &unique);
    run(&project, "", "diff --no-lock", 3);
}

#[test]
fn before_the_first_lock_the_provider_is_fresh() {
    let project = drafted();
    let notes = run(&project, "", "test", 0).err;
    assert!(!notes.contains("lock"), "{notes}");
    assert_has(
        &run(&project, "", "test --record", 2).err,
        &["gen provider"],
    );
}

#[test]
fn a_first_install_and_a_new_crate_take_over_the_lock() {
    let project = locked_by(PROVIDER);
    assert_has(
        &run(&project, "", INSTALL, 0).err,
        &[USING, "run `terraform init`"],
    );
    assert_has(&project.read("acme_acme.lock.yaml"), &["list: string"]);
    let notes = run(&project, "", "provider --sdk 1 --out copy", 0).err;
    assert_has(&notes, &["takes over", CRATE]);
    assert_has(&project.read("copy/model.yaml"), &["list: string"]);
}

#[test]
fn a_crate_that_no_search_finds_is_named_in_the_project_file() {
    let project = drafted();
    let notes = run(&project, "", "provider --sdk 1 --out a/b/c", 0).err;
    assert_has(
        &notes,
        &["warning: other commands will not find", "`crate: a/b/c`"],
    );
    project.write(MANIFEST, &(project.read(MANIFEST) + "crate: a/b/c\n"));
    assert_has(
        &run(&project, "", "test", 0).err,
        &["using the lock `a/b/c`"],
    );
}

#[test]
fn a_test_records_into_the_crate_and_prefers_the_overrides_beside_the_mapping() {
    let project = locked_by(PROVIDER);
    run(&project, "", "test --record", 0);
    assert_has(
        &project.read(&format!("{CRATE}/tests/known_failures.yaml")),
        &["--record"],
    );
    for (file, reason) in [
        (format!("{CRATE}/tests/overrides.yaml"), "of the crate"),
        ("overrides.yaml".to_owned(), "of the project"),
    ] {
        project.write(
            &file,
            &format!("resources: {{acme_tray: {{skip: {reason}}}}}"),
        );
        assert_has(&run(&project, "", "test", 0).out, &[reason]);
    }
}

#[test]
fn a_change_without_a_state_upgrade_can_be_tested_but_not_generated() {
    let project = locked_by(PROVIDER);
    let object = "type: object, properties: {first: {type: boolean}}";
    project.write(
        "openapi.yaml",
        &DOCUMENT.replace("type: array, items: {type: string}", object),
    );
    run(&project, "", "test", 0);
    for words in ["provider", "model"] {
        assert_has(&run(&project, "", words, 1).err, &["G403"]);
    }
}

#[test]
fn a_lock_is_named_once() {
    let project = locked_by(PROVIDER);
    for command in [
        "test", "model", "preview", "import", "coverage", "mock", "diff",
    ] {
        run(
            &project,
            "",
            &format!("{command} --no-lock --lock {CRATE}"),
            2,
        );
    }
    let error = run(&project, "", &format!("diff other --lock {CRATE}"), 2).err;
    assert_has(&error, &["named twice", &format!("`gen diff {CRATE}`")]);
}

#[test]
fn a_diff_without_the_lock_shows_what_the_fresh_provider_breaks() {
    let project = locked_by(PROVIDER);
    assert_has(&run(&project, "", "diff", 0).out, &["0 breaking"]);
    assert_has(
        &run(&project, "", "diff --no-lock", 3).out,
        &["from list of string to set of string"],
    );
}

#[test]
fn a_test_runs_cargo_only_for_a_crate_with_hooks() {
    let project = drafted();
    let (cargo, calls) = (project.0.path().join("cargo"), "cargo.log");
    project.write(
        "cargo",
        "#!/bin/sh\necho $1 >> \"$0.log\"\n[ $1 = --version ]\n",
    );
    std::fs::set_permissions(&cargo, Permissions::from_mode(0o755)).expect("executable");
    let test = || {
        let mut command = Command::new(build::program("gen"));
        command.arg("test").env("CARGO", &cargo);
        let output = command.current_dir(project.0.path()).output();
        output.expect("gen runs").status.code()
    };

    run(&project, "", PROVIDER, 0);
    assert_eq!(test(), Some(0));
    assert!(!project.0.path().join(calls).exists());

    let hooked = "resources: {tray: {at: /trays, hooks: [plan]}}";
    project.write("mapping.yaml", hooked);
    run(&project, "", PROVIDER, 0);
    assert_eq!(test(), Some(1));
    assert_eq!(project.read(calls), "--version\ntest\n");
}
