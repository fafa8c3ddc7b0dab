//! Finds the arguments that are two names of one setting: a deprecated *alias*, and the argument that replaces it. A server
//! returns both, so an update that changes one must not send the old value of the other.
//!
//! ```text
//! state      policies = ["a"], token_policies = ["a"]
//! plan       policies = ["b"], token_policies = (known after apply)
//! request    POST {"policies": ["b"]}
//! ```

use super::{View, elements, equal_for, is_zero, member, pointer};
use crate::declaration::{Attribute, Kind, Validator};
use tfsdk::Value;

pub(crate) fn is_alias(attribute: &Attribute) -> bool {
    replacement(attribute).is_some()
}

/// The property that replaces the deprecated `attribute`.
fn replacement(attribute: &Attribute) -> Option<&'static str> {
    attribute.validators.iter().find_map(|rule| match rule {
        Validator::AliasOf(property) => Some(*property),
        _ => None,
    })
}

/// Each two of `members` that name one setting, in both orders. The document can be misread, so two to which the server has
/// given different values in the object `prior` are left out.
pub(crate) fn pairs<'a>(members: &'a [Attribute], prior: &Value) -> Vec<[&'a Attribute; 2]> {
    let with_successor = |alias: &'a Attribute| {
        let place = pointer::of(replacement(alias)?);
        let mut siblings = members.iter();
        let successor = siblings.find(|sibling| pointer::in_request(sibling) == place)?;
        may_agree(alias, successor, prior).then_some([[alias, successor], [successor, alias]])
    };
    members
        .iter()
        .filter_map(with_successor)
        .flatten()
        .collect()
}

/// The `siblings` that name the same setting as `attribute`.
pub(crate) fn other_names<'a>(
    siblings: &'a [Attribute],
    attribute: &Attribute,
    prior: &Value,
) -> impl Iterator<Item = &'a Attribute> + use<'a> {
    let name = attribute.name;
    let pairs = pairs(siblings, prior).into_iter();
    pairs.filter_map(move |[own, other]| (own.name == name).then_some(other))
}

fn may_agree(alias: &Attribute, successor: &Attribute, object: &Value) -> bool {
    let [old, new] = [alias, successor].map(|attribute| member(object, attribute.name));
    let is_unset = |value: &Value| is_zero(value) || value.is_unknown();
    // The state has the configured one in the order and spelling of the configuration.
    let has_same_elements = matches!(alias.kind, Kind::List(_) | Kind::Set(_))
        && elements(old).len() == elements(new).len()
        && elements(old).iter().all(|old| elements(new).contains(old));
    is_unset(old)
        || is_unset(new)
        || has_same_elements
        || equal_for(alias, old, new, View::Returned)
        || equal_for(successor, new, old, View::Returned)
}
