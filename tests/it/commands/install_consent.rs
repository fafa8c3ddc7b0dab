//! `gen install` asks at a terminal before it locks a breaking change.

use super::install::widgets;
use super::{Project, assert_has};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use tests::build;

const INSTALL: &str = "install --mirror mirror --out versions.tf";
const LOCK: &str = "acme_acme.lock.yaml";
const QUESTION: &str = "[y/N]";

/// An installed provider, whose mapping has renamed an attribute since.
fn broken() -> Project {
    let project = Project::new(&widgets("integer"));
    project.text(INSTALL);
    project.write(
        "mapping.yaml",
        "resources: {widget: {attributes: {size: {rename: width}}}}",
    );
    project
}

/// Runs an install in a pseudo-terminal, and types `answer`. Returns what the terminal has shown.
#[track_caller]
fn at_terminal(project: &Project, options: &str, answer: &str, code: i32) -> String {
    let line = format!("\"$PROGRAM\" {INSTALL} --spec openapi.yaml {options}");
    let mut script = Command::new("script")
        .args(["--quiet", "--return", "--command", &line, "/dev/null"])
        .env("PROGRAM", build::program("gen"))
        .env_remove("CI")
        .current_dir(project.0.path())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("script runs");
    let keyboard = script.stdin.as_mut().expect("a pipe");
    keyboard.write_all(answer.as_bytes()).expect("typed");
    let output = script.wait_with_output().expect("script ends");
    let screen = String::from_utf8_lossy(&output.stdout).into_owned();
    assert_eq!(output.status.code(), Some(code), "{screen}");
    screen
}

/// Each file and folder, with the time of its last change.
fn tree(folder: &Path) -> Vec<(PathBuf, std::time::SystemTime)> {
    let mut all = Vec::new();
    for entry in std::fs::read_dir(folder).expect("a folder").flatten() {
        let modified = entry.metadata().and_then(|one| one.modified());
        all.push((entry.path(), modified.expect("a time")));
        if entry.path().is_dir() {
            all.extend(tree(&entry.path()));
        }
    }
    all.sort();
    all
}

#[test]
#[ignore = "needs script"]
fn a_declined_install_writes_nothing() {
    let project = broken();
    let before = tree(project.0.path());
    for (options, answer) in [("", "n\n"), ("", "\n"), ("--no-lock", "n\n")] {
        let screen = at_terminal(&project, options, answer, 1);
        let (changes, rest) = screen.split_once(QUESTION).expect("a question");
        assert_has(changes, &["`size`", LOCK]);
        assert_has(rest, &["nothing was written"]);
        assert_eq!(tree(project.0.path()), before);
    }
}

#[test]
#[ignore = "needs script"]
fn a_confirmed_change_is_installed_and_asked_about_once() {
    for (options, answer) in [("", "y\n"), ("--yes", "")] {
        let project = broken();
        let screen = at_terminal(&project, options, answer, 0);
        assert_eq!(screen.contains(QUESTION), !answer.is_empty(), "{screen}");
        assert_has(&project.read(LOCK), &["width:"]);
        assert!(!at_terminal(&project, "", "", 0).contains(QUESTION));
    }
}

#[test]
fn a_script_is_not_asked_and_can_refuse_with_strict() {
    let project = broken();
    assert_has(
        &project.error(&format!("{INSTALL} --strict")),
        &["breaking change"],
    );
    assert!(!project.read(LOCK).contains("width:"));
    project.text(INSTALL);
    assert_has(&project.read(LOCK), &["width:"]);
}
