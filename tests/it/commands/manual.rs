//! `gen` accepts the manual's examples of mappings and overrides.

use super::{Project, assert_has};
use tests::manual::pages;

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
    let project = Project::new(include_str!("../../cookbook/openapi.yaml"));
    let without = project.json("model");
    let (inference, runtime) = (pages("reference/inference"), pages("reference/runtime"));
    for mapping in [examples(&inference, ""), examples(&runtime, "")].concat() {
        project.write("mapping.yaml", mapping);
        assert!(project.json("model") != without, "no effect: {mapping}");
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
