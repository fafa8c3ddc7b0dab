//! Nothing that people read has the default, the example or the only allowed value of a secret.

use super::{Project, assert_has};
use std::path::Path;

const SAFES: &str = include_str!("secret_values.yaml");

const MAPPING: &str = r#"
version: 7
provider: {registry: acme/vaults}
actions:
  safe_open: {call: "POST /safes/{id}/open"}
rules:
  - {match: "*:r_default", sensitive: true}
resources:
  safe:
    attributes:
      m_const: {sensitive: true}
      m_enum: {sensitive: true}
      m_default: {sensitive: true}
      m_server: {sensitive: true, default: server}
      m_example: {sensitive: true}
      m_login: {sensitive: true}
      w_default: {write_only: true}
      w_enum: {write_only: true}
"#;

fn generated() -> Project {
    let project = Project::new(SAFES);
    project.write("mapping.yaml", MAPPING);
    project.text("provider --out out --sdk 1");
    project
}

#[track_caller]
fn assert_no_secret(name: &str, text: &str) {
    let has_secret = |line: &&str| line.contains("hush") || line.contains("77441");
    let lines: Vec<_> = text.lines().filter(has_secret).collect();
    assert!(lines.is_empty(), "{name}: {lines:#?}");
}

fn assert_no_secret_below(path: &Path) {
    if path.is_file() {
        let text = std::fs::read_to_string(path).expect("a text file");
        return assert_no_secret(&path.display().to_string(), &text);
    }
    for entry in std::fs::read_dir(path).expect("a folder") {
        assert_no_secret_below(&entry.expect("an entry").path());
    }
}

#[test]
fn pages_examples_and_test_cases_have_none() {
    let project = generated();
    for path in ["docs", "examples", "README.md", "tests/cases.yaml"] {
        assert_no_secret_below(&project.0.path().join("out").join(path));
    }
    assert_has(
        &project.read("out/docs/resources/safe.md"),
        &["`plain-constant`", "`first-choice`, `second-choice`"],
    );
}

#[test]
fn sheets_and_the_report_have_none() {
    let project = generated();
    let sheets = project.text("review --full safe action.safe_open");
    assert_no_secret("the sheets", &sheets);
    assert_has(&sheets, &["plain-constant", "first-choice"]);
    project.text("report");
    assert_no_secret("the report", &project.read("report.html"));
}

#[test]
fn the_changelog_has_none() {
    let project = generated();
    let changed = SAFES.replace("hush-", "hush-new-");
    project.write("openapi.yaml", &changed.replace("plain-", "new-"));
    project.text("provider --out out --sdk 1");
    let changelog = project.read("out/CHANGELOG.md");
    assert_no_secret("the changelog", &changelog);
    assert_has(
        &changelog,
        &["one constant, which is not shown", "new-constant"],
    );
}
