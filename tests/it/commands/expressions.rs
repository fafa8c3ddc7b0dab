//! jq expressions in the commands that check, show, store and test a mapping.

use super::{Project, assert_has};
use crate::runtime::convergence::api::document;
use serde_json::json;

const THOUSANDTHS: &str = "attributes: {size: {to: {jq: '. * 1000'}, from: {jq: '. / 1000'}}}";

fn project(keys: &str) -> Project {
    let properties = json!({"size": {"type": "integer", "example": 4000}});
    let project = Project::new(&document("patch", properties).to_string());
    set(&project, keys);
    project
}

fn set(project: &Project, keys: &str) {
    let mapping = format!("version: 5\nresources:\n  widget: {{{keys}}}\n");
    project.write("mapping.yaml", &mapping);
}

#[test]
fn a_mistake_or_an_impure_function_is_reported_in_the_mapping() {
    for source in [
        ".a |", "lenght", "$other", "$current", "env", "$ENV", "now", "input", "halt", "debug",
    ] {
        let error = project(&format!("from: {{jq: '{source}'}}")).error("model");
        assert_has(&error, &["mapping.yaml:3:"]);
    }
}

#[test]
fn only_a_crate_with_expressions_has_the_engine() {
    let has_engine = |keys| {
        project(keys)
            .text("provider --print --sdk 1")
            .contains("\"jq\"")
    };
    assert!(has_engine(THOUSANDTHS));
    assert!(!has_engine(""));
}

#[test]
fn a_sheet_shows_the_result_for_the_example_and_a_change_needs_another_review() {
    let project = project(THOUSANDTHS);
    assert_has(&project.text("review widget"), &[". / 1000", "4000"]);
    project.text("review widget --accept");
    project.text("review --check");
    set(&project, &THOUSANDTHS.replace("1000", "100"));
    let output = project.command("review --check").output().unwrap();
    assert!(!output.status.success());
}

#[test]
fn a_lock_has_the_expressions_and_their_change_is_reported() {
    let project = project(THOUSANDTHS);
    project.text("provider --out out --sdk 0.1");
    assert_has(&project.read("out/model.yaml"), &[". * 1000"]);
    set(&project, &THOUSANDTHS.replace("1000", "100"));
    let output = project.command("diff out").output().unwrap();
    assert_has(
        &String::from_utf8_lossy(&output.stdout),
        &["size", "expression"],
    );
}

#[test]
fn the_mock_tests_inverse_expressions_and_skips_others_with_the_reason() {
    assert_has(
        &project(THOUSANDTHS).text("test --attributes"),
        &["0 failed, 0 skipped"],
    );
    let text = project("read: {from: {jq: .result}}").text("test");
    assert_has(
        &text,
        &[
            "cannot follow the expressions at `read.from`",
            "0 failed, 1 skipped",
        ],
    );
}

#[test]
fn an_expression_that_fails_for_an_optional_argument_fails_strict() {
    let passes = |keys: &str| {
        let output = project(keys).command("test --strict").output().unwrap();
        output.status.success()
    };
    assert!(passes(THOUSANDTHS));
    assert!(!passes(&THOUSANDTHS.replace(". * 1000", "until(false; .)")));
}

#[test]
fn the_mock_reaches_a_readiness_that_an_expression_computes() {
    let project = Project::new(include_str!(
        "../../exercises/ready-is-a-condition-in-a-list/openapi.yaml"
    ));
    let mapping = include_str!("../../exercises/ready-is-a-condition-in-a-list/mapping.yaml");
    project.write("mapping.yaml", mapping);
    assert_has(&project.text("test"), &["1 passed, 0 failed, 0 skipped"]);
}
