//! Mappings that contradict the document on purpose, which a mock of that document cannot judge.

use super::Outcomes;
use crate::cli::arguments::InputArguments;
use crate::cli::input;
use crate::report::Analysis;
use crate::source;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_acceptance::{Cause, Outcome};

/// Mapping keys that state how the server behaves.
const STATEMENTS: [&str; 5] = ["undocumented", "gone", "soft_delete", "wait", "from"];

/// The first such key of each resource that has one, by type name.
pub fn of(input: &InputArguments, analysis: &Analysis) -> BTreeMap<String, &'static str> {
    let path = input::mapping_path(input).filter(|path| path.is_file());
    let text = path.and_then(|path| std::fs::read_to_string(path).ok());
    let mapping: Json = text
        .and_then(|text| source::from_yaml(&text).ok())
        .unwrap_or_default();
    let found = analysis.model.resources.keys().filter_map(|name| {
        let own = statement(&mapping["resources"][analysis.short(name)]);
        Some((
            name.clone(),
            own.or_else(|| statement(&mapping["defaults"]))?,
        ))
    });
    found.collect()
}

fn statement(entry: &Json) -> Option<&'static str> {
    let entries = entry.as_object()?;
    let own = STATEMENTS
        .into_iter()
        .find(|key| entries.contains_key(*key));
    let in_header = entry["id"]
        .as_str()
        .filter(|id| id.starts_with("header:"))
        .map(|_| "id");
    own.or(in_header)
        .or_else(|| entries.values().find_map(statement))
}

/// Turns the failures of those resources into skips. A request that violates the document still fails.
pub fn excuse(outcomes: &mut Outcomes, contradictions: &BTreeMap<String, &str>) {
    for (name, key) in contradictions {
        let Some((step, failure)) = outcomes.get(name).and_then(Outcome::failure) else {
            continue;
        };
        if matches!(
            failure.cause,
            Cause::ProviderError | Cause::UnexpectedPlan | Cause::NotDestroyed | Cause::Timeout
        ) {
            let reason = format!(
                "needs a live test (`--live`), because the mapping's `{key}` goes beyond the document; against the mock, {step}: {}",
                failure.detail
            );
            outcomes.insert(
                name.clone(),
                Outcome {
                    skipped: Some(reason),
                    ..Outcome::default()
                },
            );
        }
    }
}
