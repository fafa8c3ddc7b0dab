//! In every document of `tests/cases`, an object with a delete is a resource or a candidate, and a candidate's line works.

use crate::cases::cases;
use gen_input::openapi::{Api, Method, Operation};
use gen_lower::infer::key;
use gen_lower::lower::confirming_line;
use gen_lower::report::{Analysis, Coverage, Status};
use gen_lower::{Inputs, analyse_draft};
use gen_model::diagnostic::Sink;
use gen_model::model::Candidate;
use gen_model::source::Sources;
use std::path::Path;

/// The case's document under `mapping` alone. The error has the first diagnostics.
fn analyse(case: &Path, mapping: &str) -> Result<Analysis, String> {
    let sources = Sources::default();
    let document = std::fs::read_to_string(case.join("openapi.yaml")).expect("a document");
    let add = |name: &str, text: String| sources.add(Path::new(name), text).expect("YAML");
    let inputs = Inputs {
        document: add("openapi.yaml", document),
        mapping: Some(add("mapping.yaml", mapping.to_owned())),
        name: Some("acme".to_owned()),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let (_, analysis) = analyse_draft(sources, &inputs, &mut sink);
    analysis.map_err(|_| {
        let messages = sink
            .diagnostics()
            .iter()
            .map(|diagnostic| diagnostic.message.as_str());
        messages.collect::<Vec<_>>().join("; ")
    })
}

/// By the paths alone, so that it shares no mistake with the pass that it checks.
fn has_read_or_create(api: &Api, delete: &Operation) -> bool {
    let item = key(&delete.path);
    let Some(collection) = item.strip_suffix("/{}") else {
        return false;
    };
    api.operations.iter().any(|other| match other.method {
        Method::Get | Method::Put => key(&other.path) == item,
        Method::Post => key(&other.path) == collection,
        _ => false,
    })
}

/// The deletes of objects that neither a resource nor a candidate covers.
fn missing(analysis: &Analysis) -> Vec<String> {
    let (api, coverage) = (&analysis.api, Coverage::new(analysis));
    let resources = analysis.model.resources.values();
    let managed: Vec<String> = resources
        .flat_map(|resource| resource.operations.steps().into_iter().flatten())
        .map(|request| key(&request.path))
        .collect();
    let uses = coverage
        .operations
        .iter()
        .zip(coverage.candidates_of_operations());
    let missing = api
        .operations
        .iter()
        .zip(uses)
        .filter(|(delete, (usage, candidate))| {
            delete.method == Method::Delete
                && usage.status == Status::Unused
                && candidate.is_none()
                && !managed.contains(&key(&delete.path))
                && has_read_or_create(api, delete)
        });
    missing
        .map(|(delete, _)| format!("nothing covers `{}`", delete.call()))
        .collect()
}

fn fault_of_line(case: &Path, name: &str, candidate: &Candidate) -> Option<String> {
    let line = confirming_line(name, candidate)?.line();
    match analyse(case, &line) {
        Ok(confirmed)
            if confirmed
                .model
                .resources
                .contains_key(&format!("acme_{name}")) =>
        {
            None
        }
        Ok(_) => Some(format!("`{line}` gives no resource")),
        Err(messages) => Some(format!("`{line}` fails: {messages}")),
    }
}

#[test]
fn every_object_with_a_delete_is_a_resource_or_a_candidate_whose_line_works() {
    let (mut faults, mut candidates) = (Vec::new(), 0);
    for case in cases() {
        // Some documents need their mapping.
        let Ok(analysis) = analyse(&case, "{}") else {
            continue;
        };
        let mut own = missing(&analysis);
        for (name, candidate) in &analysis.model.candidates {
            own.extend(fault_of_line(&case, name, candidate));
            candidates += 1;
        }
        let name = case.file_name().expect("a name").display();
        faults.extend(own.iter().map(|fault| format!("{name}: {fault}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(candidates > 20, "{candidates}");
}

#[test]
fn only_an_object_that_nothing_writes_lacks_a_line() {
    let mut all = cases().into_iter();
    let case = all
        .find(|case| case.ends_with("objects-that-inference-misses"))
        .expect("the case");
    let candidates = analyse(&case, "{}").expect("a model").model.candidates;
    let line = |name: &str| confirming_line(name, &candidates[name]).map(|line| line.line());
    for (name, part) in [
        ("static_site", "/sites/static"),
        ("logo", "skip: [read]"),
        ("device", "on_destroy: forget"),
        ("plot", "id: /plotId"),
    ] {
        let line = line(name).unwrap_or_default().replace('"', "");
        assert!(line.contains(part), "{name}: {line}");
    }
    assert_eq!(line("session"), None);
}

#[test]
fn no_entry_addresses_a_child_by_another_id() {
    let mut all = cases().into_iter();
    let case = all
        .find(|case| case.ends_with("children-without-a-read"))
        .expect("the case");
    let candidates = analyse(&case, "{}").expect("a model").model.candidates;
    assert!(confirming_line("alarm", &candidates["alarm"]).is_none());
    assert!(confirming_line("bell", &candidates["bell"]).is_some());
    let label = confirming_line("label", &candidates["label"]).expect("a line");
    assert!(label.line().contains("skip: [read, update]"));

    let mapping = r#"resources: {alarm: {at: "/barns/{barn_id}/alarms"}}"#;
    let messages = analyse(&case, mapping).expect_err("an error");
    assert!(messages.contains("returns the parent"), "{messages}");
}
