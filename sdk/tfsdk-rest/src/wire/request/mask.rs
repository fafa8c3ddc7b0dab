//! Update masks: the names of the properties that an update changes.

use super::decision::{Decision, is_sendable};
use super::styled::{self, Pairs};
use crate::declaration::{Mask, Operation, Style};
use crate::value::pointer;
use tfsdk::value::json::Json;

/// The query parameters of the mask.
pub(super) fn query(operation: &Operation, decision: Option<&Decision>) -> Pairs {
    let (name, style, decision) = match (operation.mask, decision) {
        (Some(Mask::Joined(name)), Some(decision)) => (name, Some(Style::Commas), decision),
        (Some(Mask::Repeated(name)), Some(decision)) => (name, None, decision),
        _ => return Vec::new(),
    };
    let names = names(&decision.without_unchanged_secrets());
    styled::query(name, &names.into_iter().map(Json::String).collect(), style)
}

/// Puts the mask into a body that has one.
pub(super) fn put(body: &mut Json, operation: &Operation, decision: &Decision) {
    let Some(Mask::Body(place)) = operation.mask else {
        return;
    };
    let names = names(decision);
    match place.strip_suffix("/*") {
        Some(list) => body.insert(
            list,
            Json::Array(names.into_iter().map(Json::String).collect()),
        ),
        None => body.insert(&pointer::of(place), names.join(",").as_str()),
    };
}

/// The dotted paths of the changed properties, such as `name` and `owner.email`.
fn names(decision: &Decision) -> Vec<String> {
    let decision = decision
        .element
        .as_ref()
        .map_or(decision, |one| &one.decision);
    let dotted = |attribute| {
        let place = pointer::in_request(attribute);
        Vec::from_iter(place.split('/').skip(1).map(pointer::unescape)).join(".")
    };
    let changes = decision.changes();
    let sent = changes.filter(|one| is_sendable(one, decision.phase) && !one.inline);
    sent.map(dotted).filter(|name| !name.is_empty()).collect()
}
