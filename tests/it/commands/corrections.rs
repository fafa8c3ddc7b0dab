//! A correction reaches every type and command that it concerns.

use super::{Project, assert_has};
use crate::runtime::convergence::api::document;
use serde_json::json;

fn exercise(name: &str) -> Project {
    let read = |file| {
        let path = format!("{}/exercises/{name}/{file}", env!("CARGO_MANIFEST_DIR"));
        std::fs::read_to_string(path).unwrap()
    };
    let project = Project::new(&read("openapi.yaml"));
    project.write("mapping.yaml", &read("mapping.yaml"));
    project
}

#[test]
fn the_requests_of_an_expression_are_shown_with_a_sample_of_the_current_object() {
    let text = exercise("removed-grant-is-reset").text("explain access --requests");
    assert_has(&text, &["\"grants\""]);
    assert!(!text.contains("failed"), "{text}");
}

#[test]
fn the_data_sources_of_an_object_in_groups_have_that_object() {
    let project = exercise("element-inside-a-list-of-lists");
    let model = project.json("model");
    let sources = model["data_sources"].as_object().unwrap();
    let own = Vec::from_iter(sources.iter().filter(|(name, _)| name.contains("_chore")));
    assert_eq!(own.len(), 2);
    for (name, source) in own {
        assert_eq!(source["read"]["unwraps"], "/boards/*/chores", "{name}");
    }
    assert_has(&project.text("test"), &["1 passed"]);
}

#[test]
fn a_singleton_that_is_written_at_its_id_passes_on_the_mock() {
    let project = exercise("singleton-is-written-at-its-id");
    assert_has(&project.text("test"), &["1 passed"]);
}

#[test]
fn a_rule_shares_the_lists_to_which_it_gives_a_key() {
    let element = json!({"type": "object", "required": ["login"], "properties": {"login": {"type": "string"}}});
    let properties = json!({"users": {"type": "array", "items": element}});
    let project = Project::new(&document("patch", properties).to_string());
    let rule = "{match: '*:users', order: {key: login}, own: listed}";
    project.write("mapping.yaml", &format!("version: 5\nrules: [{rule}]\n"));
    let model = project.json("model");
    assert_eq!(
        model["resources"]["acme_widget"]["owns_listed"],
        json!(["users"])
    );
}
