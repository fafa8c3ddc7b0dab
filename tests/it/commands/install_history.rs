//! `gen install` keeps a provider's history when its address, the text of its lock or its folder changes.

use super::install::{project, version, widgets};
use super::{Project, assert_has};
use serde_json::Value as Json;
use std::path::Path;

const INSTALL: &str = "install --mirror mirror --out versions.tf";
const LOCK: &str = "acme_acme.lock.yaml";

/// Its second install has derived a state upgrade.
fn upgraded() -> (Project, Json) {
    let project = project("integer");
    project.json(INSTALL);
    project.write("openapi.yaml", &widgets("string"));
    let installed = project.json(INSTALL);
    (project, installed)
}

#[test]
fn a_new_source_address_takes_the_lock_along() {
    let (project, _) = upgraded();
    let mut former = LOCK.to_owned();
    for address in [
        "example/acme",
        "registry.terraform.io/example/acme",
        "tf.example/team/acme",
    ] {
        project.write(
            "mapping.yaml",
            &format!("provider: {{registry: {address}}}"),
        );
        let lock = project.json(INSTALL)["lock"].as_str().unwrap().to_owned();
        assert_has(
            &project.read(&lock),
            &["schema_version: 1", "to_string: size"],
        );
        assert!(!project.0.path().join(&former).exists(), "{former}");
        former = lock;
    }
}

#[test]
fn a_formatter_may_change_the_white_space_of_the_lock_and_nothing_else() {
    let (project, installed) = upgraded();
    let lock = project.read(LOCK);
    let (comments, model) = lock.split_at(lock.find("format_version").unwrap());
    let wider = model.lines().map(|line| {
        let is_nested = line.starts_with([' ', '-']);
        format!("{}{line}\n", if is_nested { "  " } else { "" })
    });
    for text in [
        format!("{comments}\n{model}\n\n"),
        format!("---\n{}", lock.replace('\n', " \n")),
        lock.trim_end().to_owned(),
        comments.to_owned() + &String::from_iter(wider),
    ] {
        project.write(LOCK, &text);
        assert_eq!(
            version(&project.json(&format!("{INSTALL} --locked"))),
            version(&installed)
        );
        project.write(
            LOCK,
            &text.replace("schema_version: 1", "schema_version: 2"),
        );
        assert_has(&project.error(INSTALL), &["was edited or merged"]);
    }
}

#[test]
#[cfg(target_os = "linux")]
fn in_a_folder_that_takes_no_lock_the_mirror_has_the_history() {
    let project = project("integer");
    let install = || {
        let path = |name| project.0.path().join(name);
        let mut command = std::process::Command::new(tests::build::program("gen"));
        // Not even root can add a file there.
        command
            .current_dir(Path::new("/proc"))
            .args(["install", "--format", "json"]);
        let output = command
            .arg("--spec")
            .arg(path("openapi.yaml"))
            .arg("--mirror")
            .arg(path("mirror"))
            .output()
            .unwrap();
        assert!(
            output.status.success(),
            "{}",
            String::from_utf8_lossy(&output.stderr)
        );
        serde_json::from_slice::<Json>(&output.stdout).unwrap()
    };
    install();
    project.write("openapi.yaml", &widgets("string"));
    let second = install();
    assert_has(
        &second["warnings"].to_string(),
        &["cannot be written", "only history"],
    );
    let model =
        std::fs::read_to_string(Path::new(second["package"].as_str().unwrap()).join("model.yaml"));
    assert_has(&model.unwrap(), &["schema_version: 1"]);
}

#[test]
fn out_sees_the_files_that_terraform_and_opentofu_read() {
    const BLOCK: &str = "terraform {\n  required_providers {\n  }\n}\n";
    let project = project("integer");
    project.write("providers.tofu", BLOCK);
    assert_has(&project.error(INSTALL), &["--out providers.tofu"]);
    let path = |name| project.0.path().join(name);
    std::fs::rename(path("providers.tofu"), path(".providers.tf")).unwrap();
    project.json(INSTALL);
    assert_has(&project.read("versions.tf"), &["acme/acme"]);
}
