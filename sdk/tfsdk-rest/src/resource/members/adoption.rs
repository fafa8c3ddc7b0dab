//! Protects the elements of a parent that existed before its create, which then *adopts* it. The plan of a create shows no
//! existing elements, so none may be removed or replaced. No IO.
//!
//! If a team with the user `eve` is adopted with `users = ["ann"]`, the apply adds `ann` and leaves `eve`.

use super::list;
use super::slots::{Lists, Need, Situation};
use crate::declaration::Resource;
use crate::resource::create::conflict;
use crate::resource::lookup::occupant;
use crate::resource::members;
use crate::value::{elements, member, put};
use tfsdk::Value;

/// Whether a create only writes an object that always exists, as `PUT /accounts/7/settings` does: its path names the
/// whole object, and finding one there is no conflict.
pub(crate) fn always_exists(declaration: &'static Resource) -> bool {
    occupant::is_created_in_place(declaration) && !conflict::needs_free_id(declaration)
}

/// The names of the lists in which an element of `existing` would have to be replaced to match `plan`. The create
/// does not adopt such an object.
pub(crate) fn lists_in_conflict(
    declaration: &'static Resource,
    plan: &Value,
    existing: &Value,
) -> Vec<&'static str> {
    let mut lists = list::object_lists(declaration);
    lists.retain(|list| {
        let name = list.attribute.name;
        // Before a create, there is no prior state.
        let versions = Lists {
            planned: elements(member(plan, name)),
            prior: &[],
            stored: elements(member(existing, name)),
        };
        let slots = list.slots(versions, Situation::default());
        slots.iter().any(|slot| slot.need == Need::Conflict)
    });
    lists.iter().map(|list| list.attribute.name).collect()
}

/// Sets the collections to null in the `prior` state of an adoption, so that its update removes no element.
pub(crate) fn forget_elements(declaration: &'static Resource, plan: &Value, prior: &mut Value) {
    for attribute in declaration.attributes {
        if members::has_members(declaration, attribute)
            && !member(plan, attribute.name).is_unknown()
        {
            put(prior, attribute.name, Value::Null);
        }
    }
}
