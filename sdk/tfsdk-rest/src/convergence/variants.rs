//! Removes from a plan the attributes that belong to another variant of a discriminated `oneOf` than the planned one.

use super::visit::{Peers, visit};
use crate::declaration::{Attribute, Kind, Validator};
use crate::schema::is_valid;
use crate::value::member;
use tfsdk::Value;

/// Nulls the unconfigured attributes of other variants in `plan`, which would keep their prior values or get their
/// defaults, and be sent. Returns whether there were any.
pub(crate) fn drop_other_variants(
    attributes: &'static [Attribute],
    config: &Value,
    plan: &mut Value,
) -> bool {
    let (root, mut has_any) = (Peers::root(&Value::Null, config), false);
    let is_tagged = |one: &Attribute| {
        (one.validators.iter()).any(|rule| matches!(rule, Validator::OnlyWith(..)))
    };
    if Kind::Object(attributes).has(is_tagged) {
        visit(attributes, plan, &root, &mut |_, value, peers| {
            if peers.excluded && (peers.other.is_null() || peers.guessed) {
                has_any |= !std::mem::take(value).is_null();
            }
            !peers.other.is_null() || peers.guessed
        });
    }
    has_any
}

/// Whether the planned discriminator value is a documented one. An undocumented variant may have any attribute.
pub(super) fn has_known_variant(
    siblings: &[Attribute],
    attribute: &Attribute,
    plan: &Value,
) -> bool {
    attribute.validators.iter().all(|rule| match rule {
        Validator::OnlyWith(name, _) => (siblings.iter().filter(|one| one.name == *name))
            .all(|discriminator| is_valid(discriminator, member(plan, name))),
        _ => true,
    })
}
