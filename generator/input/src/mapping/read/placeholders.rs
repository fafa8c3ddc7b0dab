//! Normalises placeholders in a mapping: `{values[0].scope}` and `{/values/0/scope}` become `{values.0.scope}`.

use crate::source::{Tree, property_path};
use tfsdk_conventions::placeholder;

/// Normalises all placeholders of an operation.
pub(super) fn with_dots(operation: &Tree) -> Tree {
    match operation {
        Tree::String(text) => Tree::String(normalise(text).into()),
        Tree::Array(elements) => Tree::Array(elements.iter().map(with_dots).collect()),
        Tree::Object(members) => {
            let members = members.iter();
            let members = members.map(|(key, value)| (normalise(key).into(), with_dots(value)));
            Tree::Object(members.collect())
        }
        other => other.clone(),
    }
}

/// Normalises a whole string, or else each segment of a URL path.
fn normalise(text: &str) -> String {
    let dotted = |text: &str| {
        let steps = property_path::steps(text.strip_prefix('{')?.strip_suffix('}')?);
        let dotted = format!("{{{}}}", steps.join("."));
        let is_same = steps.iter().all(|step| !step.contains('.'));
        (is_same && placeholder::address(&dotted).is_some()).then_some(dotted)
    };
    let segments = text.split('/');
    let segments = segments.map(|one| dotted(one).unwrap_or_else(|| one.to_owned()));
    dotted(text).unwrap_or_else(|| Vec::from_iter(segments).join("/"))
}
