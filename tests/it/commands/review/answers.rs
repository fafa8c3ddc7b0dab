//! Questions are answered by their ids, or one by one in a terminal.

use crate::commands::set::OVENS;
use crate::commands::{Project, assert_has};
use std::io::Write as _;
use std::process::{Command, Stdio};
use tests::build;

const ID: &str = "value.reset/heat";
const REPAIR: &str = "update: {body: echo}";

/// A follow-up request takes `heat` out of the full update.
fn questioned() -> Project {
    let project = Project::new(OVENS);
    let entry = "resources:\n  oven:\n    then: ['POST /ovens/{id}/warm']\n";
    project.write("mapping.yaml", &format!("version: 7\n{entry}"));
    project
}

#[test]
fn an_id_repairs_or_dismisses_its_question() {
    for (answer, line) in [
        (format!("oven --repair {ID}"), REPAIR),
        (
            format!("--dismiss {ID} --because harmless"),
            "- {value.reset/heat: harmless}",
        ),
    ] {
        let project = questioned();
        assert_has(&project.text("review oven"), &[ID, "--repair ID"]);
        project.text(&format!("review {answer}"));
        assert_has(&project.read("mapping.yaml"), &[line]);
        assert!(!project.text("review oven").contains(ID));
    }
}

#[test]
fn an_unknown_id_and_a_dismissal_without_a_reason_are_refused() {
    let project = questioned();
    assert_has(
        &project.error("review --repair state.gone"),
        &["no open question", ID],
    );
    project.output(&format!("review --dismiss {ID}"), 2);
    project.output("review --because x", 2);
}

#[test]
fn a_question_about_a_line_fails_strict() {
    assert_has(&questioned().error("review oven --strict"), &[ID]);
}

/// Reviews in a pseudo-terminal, and types `keys`. Returns what the terminal has shown.
fn at_terminal(project: &Project, options: &str, keys: &str) -> String {
    let line = format!("\"$PROGRAM\" review --spec openapi.yaml {options}");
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
    keyboard.write_all(keys.as_bytes()).expect("typed");
    let output = script.wait_with_output().expect("script ends");
    assert!(output.status.success());
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
#[ignore = "needs script"]
fn a_terminal_asks_each_question_and_writes_the_answer() {
    for (keys, line) in [
        ("what\nr\n", Some(REPAIR)),
        ("d\nit is kept\n", Some(": it is kept}")),
        ("\n", None),
        ("q\n", None),
    ] {
        let project = questioned();
        let before = project.read("mapping.yaml");
        assert_has(&at_terminal(&project, "", keys), &[ID, "[r]epair"]);
        match line {
            Some(line) => assert_has(&project.read("mapping.yaml"), &[line]),
            None => assert_eq!(project.read("mapping.yaml"), before),
        }
    }
    assert!(!at_terminal(&questioned(), "--no-input", "").contains("[r]epair"));
}
