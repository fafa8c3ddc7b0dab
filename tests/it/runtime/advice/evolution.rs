//! The lines that a regeneration suggests. `evolve::losses` applies those about values that would be lost.

use super::*;
use crate::language::{lowered_after, regenerated};
use generator::evolve::{Lock, diff};
use generator::model::Provider;

fn helps(previous: &Provider, document: &Json, mapping: &str) -> String {
    let all = lowered_after(Some(previous), document, mapping)
        .1
        .into_iter();
    all.filter(|one| one.severity == Severity::Error)
        .filter_map(|one| one.help)
        .collect()
}

#[test]
fn each_value_of_another_type_is_dropped_in_turn() {
    let old = regenerated(None, &described("crud /widgets a,b id!,a,b"), "version: 4");
    let document = described("crud /widgets a{},b{} id!,a{},b{}");
    let mut mapping =
        "version: 4\nresources: {widget: {attributes: {a: {type: dynamic}, b: {type: dynamic}}}}"
            .to_owned();
    for part in ["drop: [a]", "drop: [a, b]"] {
        mapping = merged(&mapping, line_with(&helps(&old, &document, &mapping), part));
    }
    assert_eq!(
        regenerated(Some(&old), &document, &mapping).resources["acme_widget"].schema_version,
        1
    );
}

#[test]
fn a_key_that_old_states_lack_is_moved_or_imported_again() {
    let calls = |key: &str| {
        described(&format!(
            "put /widgets/{{{key}}} size size\nget /widgets/{{{key}}} - size\ndelete /widgets/{{{key}}} - -"
        ))
    };
    let old = regenerated(None, &calls("name"), "version: 4");
    let document = described(
        "put /shops/{shop}/widgets/{name} size size\nget /shops/{shop}/widgets/{name} - size
        delete /shops/{shop}/widgets/{name} - -",
    );
    let before = "version: 4\nresources: {widget: {at: '/shops/{shop}/widgets'}}";
    let after = merged(
        before,
        line_with(&helps(&old, &document, before), "upgrades"),
    );
    assert_eq!(
        regenerated(Some(&old), &document, &after).resources["acme_widget"].import,
        ["shop", "name"]
    );
}

#[test]
fn an_attribute_that_the_api_has_renamed_keeps_its_name_also_in_a_variant() {
    for (shapes, before) in [
        ("name!,colour", "version: 4"),
        (
            "Cat=name!,lives!,colour|Dog=name!,breed!",
            "version: 4\nresources: {pet: {variants: {split: {}}}}",
        ),
    ] {
        let calls = format!(
            "post /pets {shapes} {shapes}\nget /pets/{{name}} - {shapes}\ndelete /pets/{{name}} - -"
        );
        let old = regenerated(None, &described(&calls), before);
        let document = described(&calls.replace("colour", "color"));
        let changes = |mapping: &str| {
            let (sources, mut sink) = (Sources::default(), Sink::default());
            let add = |name, text| sources.add(Path::new(name), text).unwrap();
            let inputs = Inputs {
                document: add("openapi.json", document.to_string()),
                mapping: Some(add("mapping.yaml", mapping.to_owned())),
                lock: Lock::preview(old.clone()),
                ..Inputs::default()
            };
            let new = understand(sources, &inputs, &mut sink).1.expect("a model");
            Vec::from_iter(diff(&old, &new).into_iter().filter(|one| one.breaking))
        };
        let hints = String::from_iter(changes(before).into_iter().map(|one| one.hint));
        assert_eq!(
            changes(&merged(before, line_with(&hints, "pet: {attributes"))),
            []
        );
    }
}
