//! Findings: each fault of `faults.yaml` is found, and its lines work as they are printed.

mod questions;
mod structure;
mod tasks;

use gen_lower::report::Analysis;
use gen_lower::{Inputs, analyse};
use gen_model::diagnostic::Sink;
use gen_model::source::Sources;
use gen_review::findings::{Entry, Findings, tally, warnings};
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;

/// A sound API, and changes of it as merge patches.
#[derive(Deserialize)]
struct Table {
    document: Value,
    faults: Vec<Fault>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Fault {
    /// Empty if the change is harmless.
    #[serde(default)]
    id: String,
    #[serde(default)]
    repair: String,
    #[serde(default)]
    mapping: Value,
    /// Patches of the properties of `Kiln`, and of the whole document.
    #[serde(default)]
    properties: Value,
    #[serde(default)]
    patch: Value,
}

fn table() -> Table {
    serde_yaml::from_str(include_str!("faults.yaml")).unwrap()
}

fn patched(target: &Value, patch: &Value) -> Value {
    let mut result = target.clone();
    if !patch.is_null() {
        json_patch::merge(&mut result, patch);
    }
    result
}

fn with_properties(document: &Value, properties: &Value) -> Value {
    let mut document = document.clone();
    let own = &mut document["components"]["schemas"]["Kiln"]["properties"];
    *own = patched(own, properties);
    document
}

fn try_analyse(document: &Value, mapping: &Value) -> Result<Analysis, String> {
    analyse_into(document, mapping, &mut Sink::default())
}

fn analyse_into(document: &Value, mapping: &Value, sink: &mut Sink) -> Result<Analysis, String> {
    let sources = Sources::default();
    let mapping = patched(&json!({ "provider": {"name": "acme"}}), mapping);
    let add = |name, tree: &Value| sources.add(Path::new(name), tree.to_string()).unwrap();
    let inputs = Inputs {
        document: add("openapi.json", document),
        mapping: Some(add("mapping.json", &mapping)),
        ..Inputs::default()
    };
    let (_, analysis) = analyse(sources, &inputs, sink);
    analysis.map_err(|_| format!("{:?}", sink.diagnostics()))
}

fn entries(document: &Value, mapping: &Value) -> Vec<Entry> {
    let analysis = try_analyse(document, mapping).unwrap();
    let entries = Findings::new(&analysis).audited();
    assert_eq!(
        tally(&analysis.api, &analysis.mapping, &analysis.model).findings,
        entries.len()
    );
    entries
}

fn ids(entries: &[Entry]) -> Vec<&str> {
    entries.iter().map(|one| one.id.as_str()).collect()
}

fn line(text: &str) -> Value {
    serde_yaml::from_str(text).unwrap()
}

#[test]
fn each_fault_is_found_and_its_lines_end_it() {
    let Table { document, faults } = table();
    let mut wrong = Vec::new();
    for (index, fault) in faults.iter().enumerate() {
        let document = patched(&with_properties(&document, &fault.properties), &fault.patch);
        let found = entries(&document, &fault.mapping);
        let summary = Vec::from_iter(
            found
                .iter()
                .map(|one| format!("{} {}", one.id, one.repair.concat())),
        );
        if summary.concat().trim() != format!("{} {}", fault.id, fault.repair).trim() {
            wrong.push(format!("fault {index}, {}: {summary:?}", fault.id));
            continue;
        }
        for text in found
            .iter()
            .flat_map(|one| one.repair.iter().chain([&one.dismissal]))
        {
            let left = entries(&document, &patched(&fault.mapping, &line(text)));
            assert_eq!(ids(&left), [""; 0], "{text}");
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Kilns and glazes, both with these further properties.
fn two_resources(properties: &str) -> Value {
    let mut document = with_properties(&table().document, &line(properties));
    for (old, new) in [("/kilns", "/glazes"), ("/kilns/{id}", "/glazes/{id}")] {
        document["paths"][new] = document["paths"][old].clone();
    }
    document
}

#[test]
fn a_shared_finding_is_one_entry_with_one_line() {
    let document = two_resources("{zone: {type: string, description: It cannot be changed.}}");
    let found = entries(&document, &Value::Null);
    assert_eq!(ids(&found), ["update.refused/zone"]);
    assert_eq!(found[0].resources, ["acme_glaze", "acme_kiln"]);
    assert_eq!(
        found[0].repair,
        [r#"rules: [{match: "{glaze,kiln}:zone", replace: true}]"#]
    );
    assert_eq!(
        ids(&entries(&document, &line(&found[0].repair[0]))),
        [""; 0]
    );
}

#[test]
fn a_repair_that_does_not_work_is_not_offered() {
    // The repair has the attribute's new name, which no rule matches.
    let document = two_resources("{zone: {type: string, description: It cannot be changed.}}");
    let found = entries(
        &document,
        &line("resources: {kiln: {attributes: {zone: {rename: area}}}}"),
    );
    assert_eq!(ids(&found), ["update.refused/area", "update.refused/zone"]);
    assert_eq!(found[0].repair, [""; 0]);
    assert_eq!(found[0].unrepaired, ["acme_kiln"]);
    assert_eq!(
        found[1].repair,
        [r#"rules: [{match: "glaze:zone", replace: true}]"#]
    );
}

#[test]
fn a_dismissal_needs_a_reason_and_one_without_a_finding_is_reported() {
    let document = two_resources("{cvv: {type: string}}");
    let error = try_analyse(
        &document,
        &line("declined: {kiln: [{secret.omitted/cvv: ''}]}"),
    )
    .unwrap_err();
    assert!(
        error.contains("the reason why the question does not apply"),
        "{error}"
    );

    let mapping =
        line("declined: {'*': [{secret.omitted/cvv: a test card}], kiln: [{state.gone: none}]}");
    let analysis = try_analyse(&document, &mapping).unwrap();
    let findings = Findings::new(&analysis);
    assert_eq!(ids(&findings.entries()), [""; 0]);
    assert_eq!(findings.unmatched_dismissals(), ["kiln: state.gone"]);
    assert_eq!(
        analysis.model,
        try_analyse(&document, &Value::Null).unwrap().model
    );
}

#[test]
fn a_finding_is_a_warning_for_strict_until_it_is_dismissed() {
    let document = two_resources("{zone: {type: string, description: It cannot be changed.}}");
    let messages = |mapping| {
        let analysis = try_analyse(&document, &line(mapping)).unwrap();
        let all = warnings(
            &analysis.api,
            &analysis.mapping,
            &analysis.model,
            &Default::default(),
        );
        Vec::from_iter(all.into_iter().map(|one| one.message))
    };
    assert_eq!(
        messages("{}"),
        [
            "acme_glaze, acme_kiln: `zone` is updated in place, but its description says that it cannot be changed [update.refused/zone]"
        ]
    );
    assert_eq!(
        messages("{declined: {'*': [{update.refused/zone: it can}]}}"),
        [""; 0]
    );
}

#[test]
fn a_certain_finding_holds_a_resource_back_until_the_mapping_lists_or_dismisses_it() {
    let silent =
        line("{paths: {/kilns: {post: {responses: {'201': null, '204': {description: Done}}}}}}");
    let document = patched(&two_resources("{}"), &silent);
    let is_generated = |mapping| {
        let model = try_analyse(&document, &line(mapping)).unwrap().model;
        assert_ne!(
            model.resources.contains_key("acme_kiln"),
            model.candidates.contains_key("kiln")
        );
        model.resources.contains_key("acme_kiln")
    };
    assert!(!is_generated("{}"));
    assert!(is_generated("{resources: {kiln: /kilns}}"));
    assert!(is_generated(
        "{declined: {kiln: [{key.missing/id: it has a header}]}}"
    ));
}
