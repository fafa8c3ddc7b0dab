//! `gen` accepts the manual's examples of mappings and overrides, and prints what the reference shows.

use super::readme::assert_matches;
use super::{Project, assert_has};
use std::process::Command;
use tests::{build, manual::pages};

const COOKBOOK: &str = include_str!("../../cookbook/openapi.yaml");

/// The YAML blocks of `page` that begin with `start`.
fn examples<'p>(page: &'p str, start: &str) -> Vec<&'p str> {
    let blocks = page
        .split("```")
        .filter_map(|block| block.strip_prefix("yaml\n"));
    let found = Vec::from_iter(blocks.filter(|text| text.starts_with(start)));
    assert!(!found.is_empty(), "the page has no such example");
    found
}

#[test]
fn each_mapping_of_the_reference_changes_the_provider_of_the_cookbook() {
    let project = Project::new(COOKBOOK);
    let without = project.json("model");
    let (inference, runtime) = (pages("reference/inference"), pages("reference/runtime"));
    for mapping in [examples(&inference, ""), examples(&runtime, "")].concat() {
        project.write("mapping.yaml", mapping);
        assert!(project.json("model") != without, "no effect: {mapping}");
    }
}

/// The standard output of a command line, with the shell's quoting.
fn printed(project: &Project, line: &str) -> String {
    let output = Command::new("bash")
        .args(["-c", &format!(r#"gen() {{ exec "$GEN" "$@"; }}; {line}"#)])
        .current_dir(project.0.path())
        .env("GEN", build::program("gen"))
        .output()
        .expect("bash runs");
    let (code, errors) = (
        output.status.code(),
        String::from_utf8_lossy(&output.stderr),
    );
    assert!(matches!(code, Some(0 | 3)), "{line}: {errors}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn the_sessions_of_the_reference_print_their_samples() {
    for page in [
        "guides/review.md",
        "reference/breaking-changes.md",
        "reference/inference.md",
        "reference/mapping/requests.md",
        "reference/runtime/lifecycle.md",
    ] {
        let text = pages(page);
        let (_, rest) = text.split_once("```console\n$ ").expect(page);
        let (session, _) = rest.split_once("```").expect(page);
        let project = Project::new(COOKBOOK);
        project.text("init");
        for step in session.split("\n$ ") {
            let (line, sample) = step.split_once('\n').expect(step);
            assert_matches(sample, &printed(&project, line));
        }
    }
}

/// The live test checks its overrides before its prompt, which nobody confirms here.
#[test]
fn the_live_test_accepts_each_example_of_overrides() {
    let project = Project::new(include_str!("inventory.yaml"));
    let port = tests::real_server::free_ports();
    let command = format!("test --overrides overrides.yaml --live http://127.0.0.1:{port}");
    for overrides in examples(&pages(""), "# overrides.yaml") {
        project.write("overrides.yaml", overrides);
        assert_has(&project.error(&command), &["was not confirmed"]);
    }
}
