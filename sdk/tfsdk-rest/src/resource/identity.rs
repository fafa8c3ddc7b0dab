//! The attributes by which an object is addressed: those in the paths of its operations.

use super::RestResource;
use crate::value::{look_up, put};
use crate::wire::identity;
use tfsdk::Value;

impl RestResource {
    pub(super) fn identity(&self) -> Vec<&'static str> {
        identity(self.declaration)
    }

    /// The path that names one object.
    pub(super) fn item_path(&self) -> Option<&'static str> {
        let binding = self.declaration.binding;
        let read = binding.read.as_ref().filter(|read| read.among.is_empty());
        let item = read.or(binding.delete.as_ref()).or(binding.update.as_ref());
        item.map(|operation| operation.path)
    }

    /// Attributes of the identity that `value` does not tell.
    pub(super) fn missing_identity(&self, value: &Value) -> Vec<&'static str> {
        let mut identity = self.identity();
        identity.retain(|name| {
            look_up(value, name).is_none_or(|value| value.is_unknown() || tells_nothing(value))
        });
        identity
    }

    /// Gives `found` the values by which it was addressed. They hold, however the API spells them itself.
    pub(super) fn keep_identity(&self, found: &mut Value, known: &Value) {
        for name in self.identity() {
            if let Some(value) =
                look_up(known, name).filter(|value| !value.is_null() && !value.is_unknown())
            {
                put(found, name, value.clone());
            }
        }
    }

    /// Whether two objects of one collection have the same id.
    pub(super) fn has_same_id(&self, one: &Value, other: &Value) -> bool {
        self.identity().last().is_some_and(|name| {
            look_up(one, name).is_some_and(|id| !id.is_null() && look_up(other, name) == Some(id))
        })
    }

    /// Attributes of the identity for which an answer has other values than they were planned to.
    pub(super) fn other_identity(
        &self,
        plan: &Value,
        answer: &Value,
    ) -> Vec<(&'static str, Value, Value)> {
        let differing = self.identity().into_iter().filter_map(|name| {
            let planned = look_up(plan, name).filter(|value| value.is_wholly_known())?;
            let answered = look_up(answer, name).filter(|value| !tells_nothing(value))?;
            let differs = !tells_nothing(planned) && planned != answered;
            differs.then(|| (name, planned.clone(), answered.clone()))
        });
        differing.collect()
    }

    /// What an answer has as ids although no path can hold it. It is taken out.
    pub(super) fn take_useless(&self, answer: &mut Value) -> Vec<(&'static str, Value)> {
        let mut taken = Vec::new();
        for name in self.identity() {
            let found = look_up(answer, name).filter(|found| !found.is_null());
            if let Some(found) = found.filter(|found| tells_nothing(found)).cloned() {
                put(answer, name, Value::Null);
                taken.push((name, found));
            }
        }
        taken
    }
}

/// Whether nothing can be addressed by `value`: an empty step of a path leads to the collection, and
/// those of dots lead away from it.
fn tells_nothing(value: &Value) -> bool {
    value.is_null()
        || value
            .as_str()
            .is_some_and(|text| matches!(text.trim(), "" | "." | ".."))
}
