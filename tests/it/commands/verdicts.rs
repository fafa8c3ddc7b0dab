//! `gen test` passes sound drafts, and names the cause where it does not pass one.

use super::{Project, assert_has};

/// The drafts of version 4 do not change, so only the mock and the test decide.
fn released(document: &str) -> Project {
    let project = Project::new(document);
    project.write("mapping.yaml", "version: 4");
    project
}

#[test]
fn sound_drafts_pass() {
    let text = released(include_str!("../mock/sound.yaml")).text("test");
    assert_has(&text, &["\n32 passed, 0 failed, 0 skipped"]);
}

#[test]
fn the_mock_reaches_a_state_that_an_inferred_wait_ends_in() {
    let document = include_str!("../mock/sound.yaml").replace("FULL", "FLOWING");
    assert_has(&Project::new(&document).text("test pond"), &["1 passed"]);
}

#[test]
fn a_failure_names_its_line_in_the_document() {
    let project = released(include_str!("../mock/unsound.yaml"));
    let text = String::from_utf8(project.output("test", 1).stdout).expect("UTF-8");
    assert_has(
        &text,
        &[
            "likely cause: ",
            "openapi.yaml:13:",
            "openapi.yaml:30:",
            "openapi.yaml:43:",
        ],
    );
    assert!(!text.contains("correct the resource in"), "{text}");

    let repair = "resources: {bed: {id: /plotId}}";
    assert_has(&text, &[repair]);
    project.write("mapping.yaml", &format!("version: 4\n{repair}"));
    assert_has(&project.text("test bed"), &["1 passed"]);
}
