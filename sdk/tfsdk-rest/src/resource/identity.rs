//! Helpers for an object's *identity*: the attributes in the paths of its operations, such as `stand` and `id` in
//! `/stands/{stand}/drinks/{id}`. Terraform's resource identity is in `identity_schema`.

use super::RestResource;
use crate::exchange::Exchange;
use crate::value::{at, look_up, put};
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

    /// The identity attributes for which `value` has no usable value.
    pub(super) fn missing_identity(&self, value: &Value) -> Vec<&'static str> {
        let mut identity = self.identity();
        identity.retain(|name| {
            look_up(value, name).is_none_or(|value| value.is_unknown() || is_unusable_id(value))
        });
        identity
    }

    /// Copies the identity from `known` to `found`, overriding the API's spelling.
    pub(super) fn keep_identity(&self, found: &mut Value, known: &Value) {
        for name in self.identity() {
            let value = at(known, name);
            if !value.is_null() && !value.is_unknown() {
                put(found, name, value.clone());
            }
        }
    }

    /// Formats the ids of `object` for messages, such as `id` = 7; `None` if it has none.
    pub(super) fn describe_ids(&self, exchange: &Exchange<'_>, object: &Value) -> Option<String> {
        let ids = self.identity().into_iter().filter_map(|name| {
            let value = look_up(object, name).filter(|value| !value.is_null())?;
            Some(format!("`{name}` = {}", exchange.shown(value)))
        });
        Some(Vec::from_iter(ids).join(" and ")).filter(|ids| !ids.is_empty())
    }

    /// The ids in parentheses after a space, or else nothing.
    pub(super) fn shown_ids(&self, exchange: &Exchange<'_>, object: &Value) -> String {
        let ids = self.describe_ids(exchange, object);
        ids.map_or_else(String::new, |ids| format!(" ({ids})"))
    }

    /// Whether two objects of one collection have the same id.
    pub(super) fn has_same_id(&self, one: &Value, other: &Value) -> bool {
        self.identity().last().is_some_and(|name| {
            look_up(one, name).is_some_and(|id| !id.is_null() && look_up(other, name) == Some(id))
        })
    }

    /// The identity attributes whose returned value differs from the plan: name, planned value and returned value.
    pub(super) fn differing_ids(
        &self,
        plan: &Value,
        returned: &Value,
    ) -> Vec<(&'static str, Value, Value)> {
        let differing = self.identity().into_iter().filter_map(|name| {
            let planned = look_up(plan, name).filter(|value| value.is_wholly_known())?;
            let returned_id = look_up(returned, name).filter(|value| !is_unusable_id(value))?;
            let differs = !is_unusable_id(planned) && planned != returned_id;
            differs.then(|| (name, planned.clone(), returned_id.clone()))
        });
        differing.collect()
    }

    /// Clears the ids in `returned` that cannot be used in a path, and returns them.
    pub(super) fn take_unusable_ids(&self, returned: &mut Value) -> Vec<(&'static str, Value)> {
        let mut taken = Vec::new();
        for name in self.identity() {
            let found = look_up(returned, name).filter(|found| !found.is_null());
            if let Some(found) = found.filter(|found| is_unusable_id(found)).cloned() {
                put(returned, name, Value::Null);
                taken.push((name, found));
            }
        }
        taken
    }
}

/// Whether `value` cannot be a path segment: an empty one addresses the collection, and `.` or `..` another path.
fn is_unusable_id(value: &Value) -> bool {
    let is_blank = |text: &str| matches!(text.trim(), "" | "." | "..");
    value.is_null() || value.as_str().is_some_and(is_blank)
}
