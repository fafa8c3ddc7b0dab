//! Turns failures of `gen test` into skips where the mapping contradicts the document on purpose. The mock follows the
//! mapping only within the document's schemas, so only a live test can judge those.

use super::Reports;
use crate::model::{Attribute, Fact, Resource};
use crate::report::Analysis;
use crate::source::Tree;
use openapi_mock::Lack;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_acceptance::{Cause, Failure, Report};

/// The keys that the mapping sets for each resource, by type name.
pub type MappingKeys = BTreeMap<String, BTreeSet<String>>;

/// The pseudo-key for a resource in which an entry or a rule has corrected the schema of an attribute.
const CORRECTIONS: &str = "attributes";

pub fn of(analysis: &Analysis) -> MappingKeys {
    let sources = &analysis.api.sources;
    let mut shared = BTreeSet::new();
    for file in (0..sources.count()).map(|number| sources.file(number)) {
        if let Some(defaults) = file.tree.get("defaults") {
            collect(defaults, &mut shared);
        }
    }
    let of_resource = |(name, resource): (&String, &Resource)| {
        let mut keys = shared.clone();
        let is_corrected = resource.attributes.values().any(has_corrected_schema);
        keys.extend(is_corrected.then(|| CORRECTIONS.to_owned()));
        if let Some(own) = analysis.mapping.resources.get(analysis.short(name))
            && let Some(entry) = sources.file(own.position.file).at(&own.position.pointer)
        {
            collect(entry, &mut keys);
        }
        (name.clone(), keys)
    };
    analysis.model.resources.iter().map(of_resource).collect()
}

fn has_corrected_schema(one: &Attribute) -> bool {
    one.is(Fact::MappedSchema)
        || one.is(Fact::MappedReference)
        || one.is(Fact::MappedNull)
        || one.kind.members().any(has_corrected_schema)
}

fn collect(entry: &Tree, keys: &mut BTreeSet<String>) {
    for (key, value) in entry.members() {
        let text = value.as_str().unwrap_or_default();
        let is_statement = match key.as_ref() {
            "id" => text.starts_with("header:"),
            "etag" => text == "required",
            "body" => matches!(text, "changed" | "full"),
            CORRECTIONS => false,
            _ => text != "none" && value.as_bool() != Some(false),
        };
        keys.extend(is_statement.then(|| key.to_string()));
        match key.as_ref() {
            // The keys below these are names of the API.
            "attributes" => (value.members().iter()).for_each(|(_, one)| collect(one, keys)),
            "body" | "derived" | "headers" | "query" | "where" => {}
            _ => collect(value, keys),
        }
    }
}

/// Whether the mapping key `key` states a behaviour of the server that would prevent this failure.
fn explains(key: &str, step: &str, failure: &Failure, lacks: &[Lack]) -> bool {
    let is_violation = failure.cause == Cause::InvalidRequest;
    let is_behaviour = matches!(
        failure.cause,
        Cause::ProviderError | Cause::UnexpectedPlan | Cause::NotDestroyed | Cause::Timeout
    );
    match key {
        "undocumented" | "soft_delete" | "from" | "id" => is_behaviour,
        CORRECTIONS => is_behaviour || is_violation,
        "gone" => is_behaviour && matches!(step, "disappears" | "destroy"),
        "wait" => matches!(failure.cause, Cause::ProviderError | Cause::Timeout),
        "clear" | "default" => (is_behaviour || is_violation) && step == "remove",
        "body" => (is_behaviour || is_violation) && matches!(step, "update" | "drift" | "remove"),
        "etag" => {
            failure.cause == Cause::ProviderError && !matches!(step, "create" | "plan" | "import")
        }
        "optional" => is_violation && lacks.contains(&Lack::Property),
        _ => false,
    }
}

/// The skips for the failures that a key of the mapping explains.
pub fn explained(reports: &Reports, mapping_keys: &MappingKeys) -> Reports {
    let skips = reports.iter().filter_map(|(name, report)| {
        let keys = mapping_keys.get(name.split('.').next()?)?;
        let mut runs = report.as_stated.as_deref().into_iter().chain([report]);
        let mut skip = Report::skipped(&runs.find_map(|run| reason(run, keys))?);
        skip.statements.clone_from(&report.statements);
        Some((name.clone(), skip))
    });
    skips.collect()
}

fn reason(report: &Report, keys: &BTreeSet<String>) -> Option<String> {
    let (step, failure) = report.failure()?;
    let key = keys
        .iter()
        .find(|key| explains(key, &step, failure, &report.lacks))?;
    // The provider's advice for a missing ETag is to remove that key.
    let detail = match key.as_str() {
        "etag" => "the mock sends only documented ETags",
        _ => &failure.detail,
    };
    Some(format!(
        "needs a live test (`--live`), because the mock cannot follow the mapping's `{key}` within the \
         document; {step} fails there: {detail}"
    ))
}

/// Skips each test that still fails, if the mapping explains that, or did before the test was repeated.
pub fn skip(reports: &mut Reports, mut earlier: Reports, mapping_keys: &MappingKeys) {
    earlier.extend(explained(reports, mapping_keys));
    earlier.retain(|name, _| {
        reports
            .get(name)
            .is_some_and(|report| report.failure().is_some())
    });
    reports.extend(earlier);
}
