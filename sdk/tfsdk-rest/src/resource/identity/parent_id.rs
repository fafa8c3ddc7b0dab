//! Recognises the id of a parent in the place of an object's own. A create may return the parent, and if no operation
//! reads the object, nothing else would show that a destroy leaves it behind.
//!
//! ```text
//! POST   /barns/b7/alarms {"phone": "112"}    200 {"id": "b7", "name": "North"}
//! DELETE /barns/b7/alarms/b7                  404, and the alarm stays
//! ```

use super::own_id_attribute;
use crate::declaration::{Presence, Resource};
use crate::value::at;
use crate::wire;
use crate::wire::request::argument;
use tfsdk::Value;

/// The id that the server has assigned to `object`, if no read can verify it, and a parent has the same.
pub(crate) fn shared_with_parent(declaration: &'static Resource, object: &Value) -> Option<String> {
    let binding = declaration.binding;
    let is_assigned = own_id_attribute(declaration)?.presence == Presence::Computed;
    if !is_assigned || binding.read.is_some() {
        return None;
    }
    let mut ids = wire::identity(declaration)
        .into_iter()
        .map(|name| argument(at(object, name)));
    let own = ids.next_back()??;
    ids.any(|parent| parent.as_ref() == Some(&own))
        .then_some(own)
}
