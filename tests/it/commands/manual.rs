//! `gen` accepts the manual's examples of mappings and overrides.

use super::{Project, assert_has};

const INFERENCE: &str = include_str!("../../../docs/reference/inference.md");
const RUNTIME: &str = include_str!("../../../docs/reference/runtime.md");
const LIVE: &str = include_str!("../../../docs/live.md");
const TESTING: &str = include_str!("../../../docs/reference/testing.md");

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
    for mapping in [examples(INFERENCE, ""), examples(RUNTIME, "")].concat() {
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
    let examples = [LIVE, TESTING].map(|page| examples(page, "# overrides.yaml"));
    for overrides in examples.concat() {
        project.write("overrides.yaml", overrides);
        assert_has(&project.error(&command), &["was not confirmed"]);
    }
}
