//! Update masks: the names of the properties that an update changes.

use super::Content;
use super::decision::Decision;
use super::encode::is_sendable;
use super::styled::{self, Pairs};
use crate::declaration::{Attribute, Mask, Operation, Style};
use crate::value::pointer;
use tfsdk::value::json::Json;

/// The query parameters of the mask.
pub(super) fn query(
    operation: &Operation,
    attributes: &'static [Attribute],
    content: Option<Content<'_>>,
) -> Pairs {
    let (name, style, content) = match (operation.mask, content) {
        (Some(Mask::Joined(name)), Some(content)) => (name, Some(Style::Commas), content),
        (Some(Mask::Repeated(name)), Some(content)) => (name, None, content),
        _ => return Vec::new(),
    };
    let names = names(&Decision::of(attributes, content).seen_by(operation));
    styled::query(name, &names.into_iter().map(Json::String).collect(), style)
}

/// Puts the mask into a body that has one.
pub(super) fn put(body: &mut Json, operation: &Operation, decision: &Decision<'_>) {
    if let Some(Mask::Body(property)) = operation.mask {
        body.insert(&pointer::of(property), names(decision).join(",").as_str());
    }
}

/// The dotted paths of the changed properties, such as `name` and `owner.email`.
fn names(decision: &Decision<'_>) -> Vec<String> {
    let dotted = |attribute| {
        let place = pointer::in_request(attribute);
        Vec::from_iter(place.split('/').skip(1).map(pointer::unescape)).join(".")
    };
    let changes = decision.changes();
    let sent = changes.filter(|one| is_sendable(one, decision.content.phase) && !one.inline);
    sent.map(dotted).filter(|name| !name.is_empty()).collect()
}
