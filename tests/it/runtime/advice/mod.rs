//! Advice is true: each test provokes a problem, merges the printed line into the mapping, and sees the problem go.
//! The lines of `gen import` are applied in `commands::likely_secrets`.

mod coverage;
mod diagnostics;
mod doubts;
mod evolution;
pub(crate) mod live;
mod runtime;

use generator::diagnostic::{Diagnostic, Severity, Sink};
use generator::source::Sources;
use generator::{Inputs, understand};
use serde_json::{Value as Json, json};
use std::path::Path;

/// The keys at the root of a mapping that a line may start with.
const ROOTS: [&str; 8] = [
    "defaults",
    "resources",
    "data_sources",
    "actions",
    "provider",
    "rules",
    "overlays",
    "version",
];

/// The whole lines that `text` has in backticks.
fn suggested(text: &str) -> Vec<&str> {
    let is_line = |part: &&str| {
        part.split_once(": ")
            .is_some_and(|(key, _)| ROOTS.contains(&key))
    };
    text.split('`').filter(is_line).collect()
}

/// The first line in `text` that has `part`.
#[track_caller]
pub(crate) fn line_with<'a>(text: &'a str, part: &str) -> &'a str {
    let line = suggested(text).into_iter().find(|line| line.contains(part));
    line.unwrap_or_else(|| panic!("no line has `{part}`: {text}"))
}

/// `mapping` with `line` merged into it. Lists at the root grow, and any other value is replaced.
pub(crate) fn merged(mapping: &str, line: &str) -> String {
    fn merge(into: &mut Json, line: Json, depth: usize) {
        match (into, line) {
            (Json::Object(into), Json::Object(line)) => {
                for (key, value) in line {
                    merge(into.entry(key).or_insert(Json::Null), value, depth + 1);
                }
            }
            (Json::Array(into), Json::Array(line)) if depth == 1 => into.extend(line),
            (into, line) => *into = line,
        }
    }
    let parse =
        |text: &str| serde_yaml::from_str(text).unwrap_or_else(|why| panic!("{text}: {why}"));
    let mut mapping: Json = parse(mapping);
    merge(&mut mapping, parse(line), 0);
    mapping.to_string()
}

fn diagnostics(document: &Json, mapping: &str) -> Vec<Diagnostic> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let add = |name, text| sources.add(Path::new(name), text).unwrap();
    let inputs = Inputs {
        document: add("openapi.json", document.to_string()),
        mapping: Some(add("mapping.yaml", mapping.to_owned())),
        ..Inputs::default()
    };
    let _ = understand(sources, &inputs, &mut sink);
    sink.diagnostics().to_vec()
}

/// The messages of the errors and warnings.
pub(crate) fn complaints(document: &Json, mapping: &str) -> Vec<String> {
    let all = diagnostics(document, mapping).into_iter();
    let all = all.filter(|one| one.severity != Severity::Note);
    all.map(|one| one.message).collect()
}

/// See [`crate::generation::inference::conventions::document`].
fn described(calls: &str) -> Json {
    let mut document = crate::generation::inference::conventions::document(calls);
    document["info"]["title"] = json!("Acme");
    document
}
