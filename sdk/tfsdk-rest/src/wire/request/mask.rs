//! Update masks: the names of the properties that an update changes.

use super::changes::changing;
use super::styled::{self, Pairs};
use super::wanted::wanted;
use super::{Content, Transition};
use crate::declaration::{Attribute, Mask, Operation, Style};
use crate::value::pointer;
use tfsdk::value::json::Json;

/// The query parameters of the mask.
pub(super) fn query(
    operation: &Operation,
    attributes: &[Attribute],
    content: Option<Content<'_>>,
) -> Pairs {
    let (name, style) = match operation.mask {
        Some(Mask::Joined(name)) => (name, Some(Style::Commas)),
        Some(Mask::Repeated(name)) => (name, None),
        Some(Mask::Body(_)) | None => return Vec::new(),
    };
    let Some(content) = content else {
        return Vec::new();
    };
    let wanted = wanted(attributes, content.config, content.plan);
    let step = Transition {
        phase: content.phase,
        wanted: &wanted,
        prior: content.prior,
    };
    let names = names(attributes, step).into_iter().map(Json::String);
    styled::query(name, &Json::Array(names.collect()), style)
}

/// Puts the mask into a body that has one.
pub(super) fn put(
    body: &mut Json,
    operation: &Operation,
    attributes: &[Attribute],
    step: Transition<'_>,
) {
    if let Some(Mask::Body(property)) = operation.mask {
        let names = names(attributes, step).join(",");
        body.insert(&pointer::of(property), Json::String(names));
    }
}

/// The dotted paths of the changed properties, such as `name` and `owner.email`.
fn names(attributes: &[Attribute], step: Transition<'_>) -> Vec<String> {
    let mut names = Vec::new();
    for attribute in changing(attributes, step) {
        let place = pointer::in_request(attribute);
        let steps = place.split('/').skip(1);
        let steps: Vec<_> = steps.map(pointer::unescape).collect();
        if !steps.is_empty() {
            names.push(steps.join("."));
        }
    }
    names
}
