//! `gen install` and `gen provider` share a project's lock, and every command says when their copies differ.

use super::project::{Printed, run};
use super::set::OVENS;
use super::{Project, assert_has};

const INSTALL: &str = "install --mirror mirror --out versions.tf";
const PROVIDER: &str = "provider --sdk 0.1";
const LOCK: &str = "acme_acme.lock.yaml";
const MODEL: &str = "generated/terraform-provider-acme/model.yaml";
const MANIFEST: &str = "gen.project.yaml";

fn ok(project: &Project, words: &str) -> Printed {
    run(project, "", words, 0)
}

fn released(document: &str, commands: [&str; 2]) -> Project {
    let project = Project::new(document);
    project.text("init");
    for command in commands {
        ok(&project, command);
    }
    project
}

fn rename_heat(project: &Project, name: &str) {
    let entry = format!("attributes: {{heat: {{rename: {name}}}}}");
    let mapping = format!(
        "version: 7\nprovider: {{name: acme}}\nresources: {{oven: {{at: /ovens, {entry}}}}}"
    );
    project.write("mapping.yaml", &mapping);
}

#[test]
fn each_command_continues_the_state_upgrades_of_the_other() {
    for (commands, behind) in [
        ([INSTALL, PROVIDER], "the crate"),
        ([PROVIDER, INSTALL], "the installed provider is"),
    ] {
        let project = released(OVENS, commands);
        for name in ["warmth", "degrees"] {
            rename_heat(&project, name);
            assert_has(&ok(&project, commands[0]).err, &[behind, "behind"]);
        }
        for command in ["diff", "review oven", "model"] {
            assert_has(&ok(&project, command).err, &[behind, "behind"]);
        }
        assert_has(
            &ok(&project, commands[1]).err,
            &["`heat` was renamed to `degrees`"],
        );
        for copy in [LOCK, MODEL] {
            assert_has(&project.read(copy), &["schema_version: 2", "warmth"]);
        }
        assert!(!ok(&project, "diff").err.contains("behind"));
    }
}

#[test]
fn a_run_that_changes_nothing_leaves_the_project_file_alone() {
    let project = released(OVENS, [INSTALL, PROVIDER]);
    let before = project.read(MANIFEST);
    assert_has(&before, &["\nlock: "]);
    for command in [
        INSTALL,
        PROVIDER,
        &format!("{INSTALL} --locked"),
        &format!("{PROVIDER} --check"),
    ] {
        ok(&project, command);
        assert_eq!(project.read(MANIFEST), before, "{command}");
    }
}

#[test]
fn two_older_locks_stay_apart_and_every_command_says_when_they_differ() {
    let project = released(OVENS, [INSTALL, PROVIDER]);
    let manifest = "{specs: [openapi.yaml], mapping: mapping.yaml}\n";
    project.write(MANIFEST, manifest);
    assert!(!ok(&project, "review").err.contains("two locks"));
    rename_heat(&project, "warmth");
    ok(&project, INSTALL);
    for command in ["review", "model", "coverage"] {
        assert_has(&ok(&project, command).err, &["two locks", "`lock: PATH`"]);
    }
    assert_eq!(project.read(MANIFEST), manifest);
}

#[test]
fn a_warning_is_one_line_once_the_lock_has_its_resource() {
    const HELP: &str = "on_destroy: forget";
    let project = Project::new(&OVENS.replace("    delete:", "    x-delete:"));
    project.text("init");
    let first = ok(&project, PROVIDER);
    assert_has(&first.err, &["G306", HELP]);
    assert!(first.out.ends_with("\nNext: gen review\n"), "{}", first.out);
    let again = ok(&project, PROVIDER).err;
    assert!(
        again.contains("warning[G306]: no operation deletes") && !again.contains(HELP),
        "{again}"
    );
    assert_has(&ok(&project, &format!("{PROVIDER} --verbose")).err, &[HELP]);
}
