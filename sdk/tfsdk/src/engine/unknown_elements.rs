//! Plans a collection's element that is unknown as a whole like an object whose arguments are all unknown.
//!
//! ```text
//! configuration      shelves = [(unknown)]
//! while planning     shelves = [{label = (unknown), note = (unknown)}]
//! plan               shelves = [(unknown)]
//! ```
//!
//! So neither a plan rule nor `modify_plan` can take such an argument for an omitted one.

use super::rebuild;
use crate::Value;
use crate::schema::Presence;
use crate::schema::members::{Member, Members, Nesting};

/// `config` with an object in place of each unknown element.
pub(super) fn expand(members: Members<'_>, config: &Value) -> Value {
    if config.is_wholly_known() {
        return config.clone();
    }
    map_elements(members, config.clone(), |nesting, inside, element| {
        if !element.is_unknown() {
            return element;
        }
        // By its key, the entry of a map would keep its computed values, although it may turn out null.
        let is_omitted = |member: Member<'_>| {
            let presence = member.attribute().map(|attribute| attribute.presence);
            presence == Some(Presence::Computed) && nesting != Nesting::Map
        };
        Value::object(inside.iter().map(|(name, member)| {
            (
                name,
                if is_omitted(member) {
                    Value::Null
                } else {
                    Value::unknown()
                },
            )
        }))
    })
}

/// Makes each element unknown again of which `plan` knows no member, since it may turn out null. One with a write-only
/// member stays an object: Terraform requires null there.
pub(super) fn collapse(members: Members<'_>, plan: Value) -> Value {
    map_elements(members, plan, |_, _, element| match &element {
        Value::Object(values) if values.values().all(Value::is_unknown) => Value::unknown(),
        _ => element,
    })
}

/// Blocks are left out, because a single one is never unknown.
fn map_elements(
    members: Members<'_>,
    object: Value,
    change: fn(Nesting, Members<'_>, Value) -> Value,
) -> Value {
    rebuild::members(
        members,
        object,
        &|member, value| match (member, member.nested()) {
            (Member::Attribute(_), Some((nesting, inside))) if nesting != Nesting::Single => {
                rebuild::objects(nesting, value, &|element| change(nesting, inside, element))
            }
            _ => value,
        },
    )
}
