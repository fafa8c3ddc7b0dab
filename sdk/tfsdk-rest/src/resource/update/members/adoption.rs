//! The members of an object that existed before its create. That plan has shown none of them, so none is removed.

use super::slots::{Need, Situation};
use crate::resource::RestResource;
use crate::value::{elements, member, put};
use tfsdk::Value;

impl RestResource {
    /// Whether a create only writes an object that always exists.
    pub(in crate::resource) fn always_exists(&self) -> bool {
        self.is_created_in_place() && !self.needs_free_id()
    }

    /// The lists in which `existing` has an element that only its replacement could make as planned.
    pub(in crate::resource) fn lists_in_conflict(
        &self,
        plan: &Value,
        existing: &Value,
    ) -> Vec<&'static str> {
        let mut lists = self.object_lists();
        lists.retain(|list| {
            let [planned, stored] =
                [plan, existing].map(|object| elements(member(object, list.attribute.name)));
            let slots = list.slots([planned, &[], stored], Situation::default());
            slots.iter().any(|slot| slot.need == Need::Conflict)
        });
        lists.iter().map(|list| list.attribute.name).collect()
    }

    /// Takes the members out of the prior state of an adoption, whose update then treats them as those of others.
    pub(in crate::resource) fn disown_members(&self, plan: &Value, prior: &mut Value) {
        for attribute in self.declaration.attributes {
            if self.has_members(attribute) && !member(plan, attribute.name).is_unknown() {
                put(prior, attribute.name, Value::Null);
            }
        }
    }
}
