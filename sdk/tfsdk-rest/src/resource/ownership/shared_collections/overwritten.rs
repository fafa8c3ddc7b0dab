//! Decides which shared collections a request overwrites, so that it must send their foreign elements back. No IO.

use super::shared_collections;
use crate::declaration::{Attribute, Operation, Presence, Resource};
use crate::value::at;
use crate::wire::request::{Decision, is_of_another_variant};
use tfsdk::Value;

/// The shared collections that `update` replaces. A nested one is sent whenever its top-level attribute is.
pub(crate) fn shared_in(
    declaration: &'static Resource,
    update: &Operation,
    decision: &Decision,
) -> Vec<(&'static str, &'static Attribute)> {
    let mut collections = Vec::from_iter(shared_collections(declaration));
    if collections.is_empty() {
        return collections;
    }
    let (replaced, content) = (decision.replaced_by(update), decision.content());
    collections.retain(|(address, _)| {
        let top_level = address.split('.').next();
        let is_replaced = replaced
            .iter()
            .any(|attribute| top_level == Some(attribute.name));
        is_replaced
            && !is_dropped_with_parent(declaration.attributes, address, content.plan, content.prior)
    });
    collections
}

/// Whether the collection at `address`, such as `acl.users`, goes away with an object around it, foreign elements and all.
///
/// If the plan removes `acl`, the request normally keeps that object for the foreign users. It cannot if `acl` is a variant
/// of a `oneOf`, belongs to another variant than the planned one, or has required members.
fn is_dropped_with_parent(
    attributes: &[Attribute],
    address: &str,
    plan: &Value,
    prior: &Value,
) -> bool {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let (planned, before) = (at(plan, name), at(prior, name));
    attributes
        .iter()
        .filter(|attribute| attribute.name == name)
        .any(|attribute| {
            let members = attribute.kind.members();
            let has_required = !rest.is_empty()
                && members
                    .iter()
                    .any(|member| member.presence == Presence::Required);
            let is_removed = planned.is_null() && !before.is_null();
            let is_variant = attribute.is_form();
            if is_removed && (is_variant || has_required) {
                return true;
            }
            is_of_another_variant(attribute, plan)
                || is_dropped_with_parent(members, rest, planned, before)
        })
}
