//! The arguments that an example sets besides the required ones.

use super::literals::allowed;
use super::references::is_id;
use super::sample::{Member, members_with};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Sent, Validator};
use std::collections::BTreeSet;

/// The main block sets at most so many optional arguments for which the document has examples.
const MOST_ILLUSTRATED: usize = 6;
/// An object without required values sets at most so many optional ones.
const MOST_FILLED: usize = 3;

/// The members of an object, with their smallest valid values. `is_main` for the block that the page is about.
pub fn members(attributes: &AttributeMap, is_main: bool) -> Vec<Member> {
    let open = independent(attributes);
    let has_example =
        |(name, one): &&(&str, &Attribute)| is_main && one.example.is_some() && !is_id(name, one);
    let illustrated = open.iter().filter(has_example).take(MOST_ILLUSTRATED);
    let named = open.iter().filter(|(name, _)| *name == "name");
    let mut wanted = Vec::from_iter(named.chain(illustrated).map(|(name, _)| *name));
    let members = members_with(attributes, &wanted, 0);
    let is_content = |one: &Member| {
        let attribute = &attributes[one.name.as_str()];
        !attribute.is(Fact::FillsParent) && !attribute.is(Fact::PathParameter)
    };
    if members.iter().any(is_content) {
        return members;
    }
    let mut best = open;
    best.sort_by_key(|(name, one)| plainness(name, one));
    let good = best
        .iter()
        .enumerate()
        .filter(|(at, (name, one))| *at == 0 || plainness(name, one) < 3);
    wanted.extend(good.take(MOST_FILLED).map(|(_, (name, _))| *name));
    members_with(attributes, &wanted, 0)
}

/// The lower, the more its value shows without explanation.
fn plainness(name: &str, attribute: &Attribute) -> u8 {
    match &attribute.kind {
        _ if is_id(name, attribute) || attribute.sensitive => 5,
        _ if attribute.example.is_some() => 0,
        _ if allowed(attribute).is_some() => 1,
        Kind::Boolean => 2,
        kind if kind.object().is_some() => 3,
        Kind::Json | Kind::Dynamic => 5,
        _ => 4,
    }
}

/// The optional arguments that a create sends, and that no rule relates to others.
fn independent(attributes: &AttributeMap) -> Vec<(&str, &Attribute)> {
    let related = related(attributes);
    let all = attributes.iter().map(|(name, one)| (name.as_str(), one));
    let open = all.filter(|(name, one)| {
        matches!(
            one.presence,
            Presence::Optional | Presence::OptionalComputed
        ) && one.deprecated.is_empty()
            && !(one.write_only || one.is_form() || related.contains(name) || *name == "id")
            && (!one.sensitive || one.example.is_none())
    });
    let (on_update, on_create): (Vec<_>, Vec<_>) =
        open.partition(|(_, one)| one.sent == Sent::OnUpdate);
    if on_create.is_empty() {
        on_update
    } else {
        on_create
    }
}

fn related(attributes: &AttributeMap) -> BTreeSet<&str> {
    let mut related = BTreeSet::new();
    for (name, attribute) in attributes {
        for validator in attribute.validators.iter().filter(|one| one.is_relation()) {
            related.insert(name.as_str());
            match validator {
                Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } => {
                    related.insert(attribute);
                }
                Validator::Requires(others)
                | Validator::ConflictsWith(others)
                | Validator::AtLeastOneOf(others)
                | Validator::ExactlyOneOf(others) => {
                    related.extend(others.iter().map(String::as_str))
                }
                _ => {}
            }
        }
    }
    related
}
