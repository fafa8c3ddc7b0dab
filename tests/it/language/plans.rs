//! What a lock keeps of the decisions about plans, and the lines about outputs that are refused.

use super::{lowered, regenerated};
use crate::runtime::convergence::api::document;
use generator::model::{Attribute, Provider};
use serde_json::{Value as Json, json};

fn widgets(flags: &[&str]) -> Json {
    let mut step = json!({"type": "object", "properties": {"rank": {"type": "integer"}}});
    for name in flags {
        step["properties"][name] = json!({"type": "boolean"});
    }
    let properties = json!({"handle": {"type": "string", "readOnly": true}, "size": {"type": "integer"},
        "steps": {"type": "array", "items": step}});
    document("patch", properties)
}

fn mapping(attributes: &str) -> String {
    format!("version: 7\nresources: {{widget: {{attributes: {{{attributes}}}}}}}")
}

fn attribute<'a>(model: &'a Provider, address: &str) -> &'a Attribute {
    let resource = &model.resources["acme_widget"];
    resource.attributes.find(address).unwrap()
}

#[test]
fn a_locked_member_keeps_its_default_in_the_state() {
    let starts_null = |model: &Provider, address| attribute(model, address).handling.starts_null;
    let mut lock = regenerated(None, &widgets(&["logged"]), "version: 7");
    assert!(starts_null(&lock, "steps.logged"));
    assert!(!starts_null(&lock, "steps.rank"));

    // As a release without this decision has written it.
    let widget = lock.resources.get_mut("acme_widget").unwrap();
    let logged = widget.attributes.find_mut("steps.logged").unwrap();
    logged.handling.starts_null = false;
    logged.reasons.pop();
    let grown = widgets(&["logged", "timed"]);
    let next = regenerated(Some(&lock), &grown, "version: 7");
    assert!(!starts_null(&next, "steps.logged"));
    assert!(starts_null(&next, "steps.timed"));
    let renamed = mapping("steps.logged: {rename: audited}");
    let next = regenerated(Some(&lock), &grown, &renamed);
    assert!(!starts_null(&next, "steps.audited"));
}

#[test]
fn a_create_only_member_keeps_its_default_in_the_state() {
    for line in ["steps: {replace: true}", "steps.logged: {replace: true}"] {
        let model = regenerated(None, &widgets(&["logged"]), &mapping(line));
        assert!(
            !attribute(&model, "steps.logged").handling.starts_null,
            "{line}"
        );
    }
}

#[test]
fn a_regeneration_follows_the_arguments_of_an_output() {
    let document = widgets(&[]);
    let mut lock = regenerated(None, &document, "version: 7");
    for (line, arguments) in [
        ("handle: {volatile: {with: name}}", "name"),
        ("handle: {volatile: {with: [size, name]}}", "name size"),
        ("handle: {volatile: true}", ""),
        ("handle: {volatile: {with: steps.rank}}", "steps.rank"),
        ("", ""),
    ] {
        lock = regenerated(Some(&lock), &document, &mapping(line));
        let found = attribute(&lock, "handle").changes_with.join(" ");
        assert_eq!(found, arguments, "{line}");
    }
}

#[test]
fn an_output_changes_only_with_other_arguments() {
    for (lines, error) in [
        ("handle: {volatile: {with: nmae}}", "no argument `nmae`"),
        ("handle: {volatile: {with: id}}", "`id` is none"),
        ("size: {volatile: {with: size}}", "`size` is none"),
        ("handle: {volatile: {with: []}}", "a list of arguments"),
        ("handle: {volatile: [name]}", "`{with: ARGUMENTS}`"),
        ("name: {volatile: {with: size}}", "only a computed"),
        (
            "size: {default: 1, volatile: {with: name}}",
            "has a default",
        ),
        (
            "handle: {stable: true, volatile: {with: name}}",
            "contradict",
        ),
    ] {
        let (model, messages) = lowered(&widgets(&[]), &mapping(lines));
        let is_reported = messages.iter().any(|found| found.message.contains(error));
        assert!(model.is_none() && is_reported, "{lines}: {messages:#?}");
    }
}
