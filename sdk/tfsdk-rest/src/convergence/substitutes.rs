//! Reads *substitutes* from stored private data: values that the server has stored in place of configured ones.
//!
//! ```text
//! configured                  stored               fact
//! branch = "main"             "refs/heads/main"    Similar
//! zone = "b", create-only     "a"                  Substituted
//! ```
//!
//! A write that ends so fails, but releases up to 0.1.8 kept the configured value in the state and recorded the server's.
//! A refresh leaves such a state alone, or an upgrade would update or replace the object. Plans warn instead.

use super::memory::{Fact, Memory};
use super::visit::{Traversal, any_inside, descend_if};
use crate::declaration::{Attribute, Equality, Kind};
use tfsdk::Value;

/// The addresses of the substituted values of `state` that `plan` keeps.
pub(crate) fn recorded(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    plan: &Value,
) -> Vec<String> {
    let mut addresses = Vec::new();
    if !memory.has_anywhere(Fact::Substituted) && !memory.has_anywhere(Fact::Similar) {
        return addresses;
    }
    Traversal::new(attributes, [state, plan]).inspect(state, |place, value, [_, planned]| {
        let (attribute, key) = (place.attribute, &place.key);
        // The facts of a map's entries are below its key.
        let is_similar = memory.has(key, Fact::Similar)
            || (attribute.kind.members().is_empty() && memory.has_below(key, Fact::Similar));
        // The mapping may have gained a line that explains the difference.
        let is_explained = attribute.may_be_similar() || attribute.sameness() != Equality::Exact;
        let has_substitute = memory.has(key, Fact::Substituted) || (is_similar && !is_explained);
        if has_substitute && value == planned {
            addresses.push(place.address());
        }
        descend_if(!attribute.may_be_similar())
    });
    addresses
}

/// Whether `plan` has, at `address`, the create-only value that the server has and the state does not show. With the
/// header's example, changing the configuration from `zone = "b"` to `"a"` needs no replacement.
pub(crate) fn is_planned(
    attributes: &'static [Attribute],
    memory: &Memory,
    address: &str,
    plan: &Value,
    prior: &Value,
) -> bool {
    if !memory.has_values() {
        return false;
    }
    let mut is_substitute = false;
    let traversal = Traversal::new(attributes, [prior]);
    traversal.inspect(plan, |place, planned, [prior]| {
        let attribute = place.attribute;
        let is_on_the_way = is_at_or_below(address, &place.address());
        if is_on_the_way && can_be_substituted(attribute) && planned.is_wholly_known() {
            // `sent` has a result only if the memory has `planned` as the value that the server stored. Of a secret, it
            // has one digest of both values, which matches here only if null was sent and the server chose `planned`.
            let sent = memory.sent(&place.key, &attribute.kind, &Value::Null, planned);
            let server_has_planned = sent.is_some();
            is_substitute |= server_has_planned && !changes_unreturned(attribute, planned, prior);
        }
        descend_if(is_on_the_way && can_contain_substituted(attribute))
    });
    is_substitute
}

fn is_at_or_below(address: &str, outer: &str) -> bool {
    let rest = address.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// Whether a member changes that no response has, so that the server's value says nothing about it.
fn changes_unreturned(attribute: &Attribute, planned: &Value, prior: &Value) -> bool {
    any_inside(&attribute.kind, planned, prior, |inner, planned, prior| {
        inner.is_argument() && !inner.returned && planned != prior
    })
}

fn can_be_substituted(attribute: &Attribute) -> bool {
    attribute.is_argument() && attribute.returned && attribute.replaces
}

fn can_contain_substituted(attribute: &Attribute) -> bool {
    let is_updatable_object = matches!(attribute.kind, Kind::Object(_)) && !attribute.replaces;
    attribute.is_argument() && attribute.returned && is_updatable_object
}
