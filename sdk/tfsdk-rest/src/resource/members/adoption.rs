//! The members of an object that existed before its create. That plan has shown none of them, so none is removed.

use super::list;
use super::slots::{Need, Situation};
use crate::declaration::Resource;
use crate::resource::create::conflict;
use crate::resource::lookup::occupant;
use crate::resource::members;
use crate::value::{elements, member, put};
use tfsdk::Value;

/// Whether a create only writes an object that always exists.
pub(crate) fn always_exists(declaration: &'static Resource) -> bool {
    occupant::is_created_in_place(declaration) && !conflict::needs_free_id(declaration)
}

/// The lists in which `existing` has an element that only its replacement could make as planned.
pub(crate) fn lists_in_conflict(
    declaration: &'static Resource,
    plan: &Value,
    existing: &Value,
) -> Vec<&'static str> {
    let mut lists = list::object_lists(declaration);
    lists.retain(|list| {
        let [planned, stored] =
            [plan, existing].map(|object| elements(member(object, list.attribute.name)));
        let slots = list.slots([planned, &[], stored], Situation::default());
        slots.iter().any(|slot| slot.need == Need::Conflict)
    });
    lists.iter().map(|list| list.attribute.name).collect()
}

/// Takes the members out of the prior state of an adoption, whose update then treats them as those of others.
pub(crate) fn disown_members(declaration: &'static Resource, plan: &Value, prior: &mut Value) {
    for attribute in declaration.attributes {
        if members::has_members(declaration, attribute)
            && !member(plan, attribute.name).is_unknown()
        {
            put(prior, attribute.name, Value::Null);
        }
    }
}
