//! Explains lookups, the import IDs such as `north/slug:tea`, in the errors of an import.

use super::lists::{any_list, grammar};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::value::at;
use crate::wire;
use tfsdk::Value;

/// The most attributes that advice names.
const MAX_KEYS: usize = 30;

const NEEDS_LIST: &str =
    "an import by other values than the ID needs the resource's `list` in the mapping.";

/// Adds to the `failure` for a malformed `id` how to write a lookup, or what the mapping lacks for one.
pub(super) fn suggest_lookup(resource: &RestResource, id: &str, failure: Failure) -> Failure {
    match lookup_advice(resource) {
        Some(advice) => failure.and(&advice),
        None if id.contains(':') => failure.for_maintainer(NEEDS_LIST),
        None => failure,
    }
}

/// Explains the format of a lookup; `None` if the resource has no list.
pub(super) fn lookup_advice(resource: &RestResource) -> Option<String> {
    let grammar = grammar(resource.declaration, any_list(resource)?);
    let parents = String::from_iter(grammar.parents.iter().map(|name| format!("<{name}>/")));
    let keys = grammar
        .keys()
        .take(MAX_KEYS)
        .reduce(|all, one| format!("{all}`, `{one}"))?;
    Some(format!(
        "To look the object up, write {parents}<attribute>:<value>, with commas between several values. The \
         attributes include `{keys}`."
    ))
}

/// Whether the imported `state` has an id that looks like a misspelled lookup, such as `nmae:tea`.
pub(crate) fn resembles_lookup(resource: &RestResource, state: &Value) -> bool {
    let mut texts = wire::identity(resource.declaration)
        .into_iter()
        .filter_map(|name| at(state, name).as_str());
    texts.any(|text| text.contains(':')) && any_list(resource).is_some()
}
