//! Update masks: the names of the properties that an update changes.

use super::decision::{Decision, is_sendable};
use super::encode;
use super::styled::{self, Pairs};
use super::view::View;
use crate::declaration::{Attribute, Mask, Operation, Style};
use crate::value::pointer;
use std::collections::BTreeSet;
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
    let mut names = Vec::new();
    for attribute in decision
        .changes()
        .filter(|attribute| is_sendable(attribute, decision.phase))
    {
        if attribute.inline {
            names.extend(changed_properties(decision, attribute));
        } else {
            let place = pointer::in_request(attribute);
            let steps: Vec<String> = place.split('/').skip(1).map(pointer::unescape).collect();
            names.push(steps.join("."));
        }
    }
    let mut seen = BTreeSet::new();
    names.retain(|name| !name.is_empty() && seen.insert(name.clone()));
    names
}

/// The members of a variant or an inlined map are properties of the object itself.
fn changed_properties(decision: &Decision, inlined: &Attribute) -> Vec<String> {
    let step = decision.root().of(inlined.name);
    let [old, new] = [step.between(step.prior, step.prior), step].map(|side| {
        let json = encode::member(inlined, side, View::Whole);
        json.ok().flatten().unwrap_or_default()
    });
    let both = [&old, &new].into_iter().filter_map(Json::as_object);
    let names = both.flat_map(|members| members.keys());
    names
        .filter(|name| old.get(name) != new.get(name))
        .cloned()
        .collect()
}
