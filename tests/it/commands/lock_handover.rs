//! A crate takes over the lock of `gen install`, and no flag discards a lock silently.

use super::install::widgets;
use super::{Project, assert_has};
use serde_json::{Value as Json, json};
use std::fs;

const INSTALL: &str = "install --mirror mirror --out versions.tf";
const PROVIDER: &str = "provider --sdk 0.1 --out crate";
const LOCK: &str = "acme_acme.lock.yaml";
const TAKES_OVER: &str = "the new crate takes over";
const RENAMED: &str = "resource `acme_key` was renamed to `acme_user_key`";

/// An API with keys below each of the `owners`. Alone, a key is `acme_key`; beside others it has its owner's name.
fn keys(owners: &[&str]) -> String {
    let mut document: Json = serde_json::from_str(&widgets("integer")).unwrap();
    let paths = std::mem::replace(&mut document["paths"], json!({}));
    for owner in owners {
        for (path, item) in paths.as_object().unwrap() {
            document["paths"][path.replace("widgets", &format!("{owner}/keys"))] = item.clone();
        }
    }
    document.to_string()
}

/// `command` has released `acme_key`, a name that the present document alone would not give.
fn released_by(command: &str) -> Project {
    let project = Project::new(&keys(&["user"]));
    project.text(command);
    project.write("openapi.yaml", &keys(&["user", "team"]));
    project
}

fn messages(project: &Project, words: &str, code: i32) -> String {
    String::from_utf8(project.output(words, code).stderr).unwrap()
}

fn has_released_name(project: &Project, model: &str) -> bool {
    project.read(model).contains("\n  acme_key:\n")
}

fn exists(project: &Project, path: &str) -> bool {
    project.0.path().join(path).exists()
}

#[test]
fn a_first_crate_takes_over_the_lock_and_says_so_once() {
    for (install, lock) in [
        (INSTALL, LOCK),
        (
            "install --mirror mirror --out infra/prod/versions.tf",
            "infra/prod/acme_acme.lock.yaml",
        ),
    ] {
        let project = Project::new(&keys(&["user"]));
        fs::create_dir_all(project.0.path().join("infra/prod")).unwrap();
        project.text(install);
        project.write("openapi.yaml", &keys(&["user", "team"]));
        let before = project.read(lock);
        for (command, model) in [
            (PROVIDER, "crate/model.yaml"),
            (
                "provider --sdk 0.1",
                "generated/terraform-provider-acme/model.yaml",
            ),
        ] {
            let check = format!("{command} --check");
            assert_has(&messages(&project, &check, 3), &[TAKES_OVER]);
            assert!(!exists(&project, model));
            assert_has(&messages(&project, command, 0), &[TAKES_OVER, lock]);
            assert!(has_released_name(&project, model));
            assert_eq!(messages(&project, &check, 0), "");
        }
        assert_eq!(project.read(lock), before);
    }
}

#[test]
fn the_file_the_package_and_no_flag_give_the_same_crate() {
    let project = released_by(INSTALL);
    let installed = project.json(INSTALL);
    let package = installed["package"].as_str().unwrap();
    project.text(PROVIDER);
    let printed = project.text("provider --sdk 0.1 --print --out new");
    for lock in [LOCK, package, "crate", "crate/model.yaml"] {
        let command = format!("provider --sdk 0.1 --print --out new --lock {lock}");
        assert!(project.text(&command) == printed, "{lock}");
    }
}

#[test]
fn other_commands_take_the_file() {
    let project = released_by(INSTALL);
    std::os::unix::fs::symlink(LOCK, project.0.path().join("link.yaml")).unwrap();
    assert!(project.text("model").contains("acme_key:"));
    assert!(!project.text("model --no-lock").contains("acme_key:"));
    for command in ["model", "test", "review key", "explain key"] {
        for lock in [LOCK, "link.yaml"] {
            let text = project.text(&format!("{command} --lock {lock}"));
            assert_has(&text, &["acme_key"]);
        }
    }
    assert_has(&project.text(&format!("diff {LOCK}")), &["0 breaking"]);
    let record = messages(&project, &format!("test --lock {LOCK} --record"), 2);
    assert_has(&record, &["writes into a crate"]);
    let document = messages(&project, "model --lock openapi.yaml", 2);
    assert_has(&document, &["expected a crate, or the NAME.lock.yaml"]);
}

#[test]
fn a_damaged_lock_stops_the_first_crate() {
    let project = released_by(INSTALL);
    project.write(LOCK, &project.read(LOCK).replace("acme_key", "acme_kex"));
    assert_has(&project.error(PROVIDER), &[LOCK, "was edited or merged"]);
    let named = messages(&project, &format!("{PROVIDER} --lock {LOCK}"), 2);
    assert_has(&named, &["was edited or merged"]);
    assert!(!exists(&project, "crate"));
    project.text(&format!("{PROVIDER} --no-lock"));
}

#[test]
fn the_lock_of_another_provider_is_left_alone_and_that_of_a_former_address_is_taken() {
    let project = released_by(&format!("{INSTALL} --name other"));
    assert!(!messages(&project, PROVIDER, 0).contains("lock"));
    assert!(!project.read("crate/model.yaml").contains("other_key"));

    let project = released_by(INSTALL);
    project.write("mapping.yaml", "provider: {registry: example/acme}");
    assert_has(&messages(&project, PROVIDER, 0), &[TAKES_OVER, LOCK]);
    assert!(has_released_name(&project, "crate/model.yaml"));
}

#[test]
fn of_two_different_locks_the_user_chooses() {
    let project = Project::new(&keys(&["user"]));
    for (folder, owners) in [("prod", &["user"][..]), ("stage", &["user", "team"][..])] {
        fs::create_dir(project.0.path().join(folder)).unwrap();
        project.write("openapi.yaml", &keys(owners));
        project.text(&format!(
            "install --mirror {folder}/mirror --out {folder}/versions.tf"
        ));
    }
    let choice = format!("--lock prod/{LOCK}");
    assert_has(
        &messages(&project, PROVIDER, 0),
        &["takes over none", "stage/acme_acme", RENAMED, &choice],
    );
    project.text(&format!("{PROVIDER} {choice}"));
    assert!(has_released_name(&project, "crate/model.yaml"));
}

#[test]
fn no_lock_on_a_first_crate_names_the_loss_and_the_way_back() {
    let project = released_by(INSTALL);
    let way_back = format!("--lock {LOCK}");
    // The crate's own lock decides from the second run on, and the warning stays.
    for flags in [" --no-lock --strict", ""] {
        let text = messages(&project, &format!("{PROVIDER}{flags}"), 0);
        assert_has(&text, &["warning: ", RENAMED, &way_back]);
        assert!(!has_released_name(&project, "crate/model.yaml"));
    }
    project.text(&format!("{PROVIDER} {way_back}"));
    assert!(has_released_name(&project, "crate/model.yaml"));
    assert_eq!(messages(&project, PROVIDER, 0), "");
}

#[test]
fn a_replaced_lock_is_copied_and_a_later_run_keeps_that_copy() {
    for flag in ["--no-lock", "--lock elsewhere"] {
        let project = released_by(PROVIDER);
        project.text("provider --sdk 0.1 --out elsewhere");
        let released = project.read("crate/model.yaml");
        let command = format!("{PROVIDER} {flag}");
        assert_has(
            &messages(&project, &format!("{command} --check"), 3),
            &[RENAMED],
        );
        assert!(!exists(&project, "crate/.replaced-locks"));

        let copy = "crate/.replaced-locks/1-model.yaml";
        assert_has(&messages(&project, &command, 0), &[RENAMED, copy]);
        project.text(&format!("{command} --check"));
        project.write("openapi.yaml", &keys(&["team"]));
        project.text(&format!("{PROVIDER} --no-lock"));
        assert_eq!(project.read(copy), released);
        assert_eq!(project.read("crate/.replaced-locks/.gitignore"), "*\n");

        project.write("openapi.yaml", &keys(&["user", "team"]));
        let text = messages(&project, &format!("{PROVIDER} --lock {copy}"), 0);
        assert!(!text.contains("run once with"), "{text}");
        assert!(has_released_name(&project, "crate/model.yaml"));
    }
}

#[test]
fn no_lock_is_quiet_if_it_breaks_nothing_and_reports_a_lost_state_upgrade() {
    let project = Project::new(&widgets("integer"));
    project.text(PROVIDER);
    let afresh = format!("{PROVIDER} --no-lock");
    assert!(!messages(&project, &afresh, 0).contains("warning"));
    assert!(!exists(&project, "crate/.replaced-locks"));
    project.write("openapi.yaml", &widgets("string"));
    project.text(PROVIDER);
    assert_has(&messages(&project, &afresh, 0), &["1-model.yaml"]);
}

#[test]
fn an_install_without_its_lock_keeps_a_way_back() {
    let project = released_by(INSTALL);
    let copy = format!(".replaced-locks/1-{LOCK}");
    let text = messages(&project, &format!("{INSTALL} --no-lock"), 0);
    assert_has(&text, &[RENAMED, &copy]);
    assert!(!has_released_name(&project, LOCK));
    project.text(&format!("{INSTALL} --lock {copy}"));
    assert!(has_released_name(&project, LOCK));
    project.text(&format!("{INSTALL} --locked"));
}

#[test]
fn an_existing_crate_keeps_its_own_lock_beside_an_older_or_newer_install() {
    let project = released_by(INSTALL);
    project.text(PROVIDER);
    // The install is older, and has nothing that the crate lacks.
    assert_eq!(messages(&project, PROVIDER, 0), "");

    project.write("openapi.yaml", &keys(&["user", "team", "site"]));
    project.text(INSTALL);
    project.write("openapi.yaml", &keys(&["user", "team"]));
    let text = messages(&project, &format!("{PROVIDER} --check"), 0);
    assert_has(&text, &["`acme_site_key` was removed", LOCK]);
}
