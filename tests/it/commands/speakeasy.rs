//! What `gen init --from speakeasy` writes and reports.

use super::{Project, assert_has, elements};
use serde_json::json;

const HARBOUR: &str = include_str!("harbour.yaml");

fn line_of(text: &str) -> usize {
    1 + HARBOUR
        .lines()
        .position(|line| line.contains(text))
        .expect(text)
}

#[test]
fn each_annotation_without_effect_is_reported_with_its_line() {
    let result = Project::new(HARBOUR).json("init --from speakeasy");
    let notes = elements(&result["not_carried_over"]);
    for (annotation, at, advice) in [
        ("tide-table", "tide-table", "no equivalent"),
        ("entity-operation", "Tide#update", "`tide`"),
        ("param-force-new", "name: force", "only to properties"),
        ("terraform-ignore", "ignore: schema", "not supported"),
    ] {
        let (name, end) = (
            format!("`x-speakeasy-{annotation}`"),
            format!("; at openapi.yaml:{}", line_of(at)),
        );
        let mut texts = notes.iter().filter_map(|note| note.as_str());
        assert!(
            texts.any(|note| note.starts_with(&name)
                && note.contains(advice)
                && note.ends_with(&end)),
            "{name}: {notes:#?}"
        );
    }
    assert!(!result["not_carried_over"].to_string().contains("-group"));
    assert_has(
        result["mapping"].as_str().expect("the draft"),
        &["`x-speakeasy-group` (1 of 1 uses) affects only client libraries; at openapi.yaml:7"],
    );
}

#[test]
fn an_annotation_of_an_overlay_is_located_there() {
    let project = Project::new(HARBOUR);
    project.write(
        "terraform.yaml",
        "overlay: 1.0.0\ninfo: {title: Terraform, version: '1'}\nactions:\n\
         - target: $.components.schemas.Boat\n  update:\n    x-speakeasy-ballast: true\n",
    );
    assert_has(
        &project.json("init --from speakeasy --overlay terraform.yaml")["not_carried_over"]
            .to_string(),
        &["`x-speakeasy-ballast` (1 of 1 uses): it has no equivalent; at terraform.yaml:6"],
    );
}

#[test]
fn optional_parameters_are_arguments_and_only_an_annotated_delete_is_called() {
    let project = Project::new(HARBOUR);
    project.text("init --from speakeasy");
    let resources = &project.decided()["resources"];
    assert_eq!(
        resources["harbour_berth"]["operations"]["delete"]["query"],
        json!({"force": {"attribute": "force"}})
    );
    assert_eq!(resources["harbour_boat"]["on_destroy"], "forget");
}
