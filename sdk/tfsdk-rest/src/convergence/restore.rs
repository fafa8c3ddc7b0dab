//! Adds the values that the server once filled in to a request, so that an update that replaces the object does not
//! erase them. The state hides these values, and the memory has them.
//!
//! ```text
//! memory     "/colour": {"sent": null, "stored": "blue"}
//! plan       name = "Coffee", colour = null
//! request    PUT {"name": "Coffee", "colour": "blue"}
//! ```
//!
//! A value's *tie* says how it depends on an argument that the update changes. From the weakest to the strongest:
//!
//! | Tie | The value | Is sent back |
//! | --- | --- | --- |
//! | `Mention` | Has the words of the old value, perhaps by chance | Yes, like a value without a tie |
//! | `Slug` | Is `my-shop` for the old name `My Shop` | Only if the server has emptied it |
//! | `Link` | Points to the old target | Never, since it could move the object there |

use super::memory::{Memory, entry_key};
use super::stale::{keys_in_edited_elements, keys_of_stale_members};
use super::visit::{Place, Then, Traversal};
use crate::declaration::{Attribute, Kind};
use crate::value::followers::{Changes, Tie};
use crate::value::{is_zero, member, pointer};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Adds the filled-in values to `object`, a plan or the prior state. Slugs and links of a changed argument are left out,
/// so that the server derives them again.
pub(crate) fn restore_filled(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    object: &mut Value,
) {
    // Without a read, every filled-in value counts as missing on the server.
    let stored = &Value::Null;
    restore(attributes, memory, prior, stored, Tie::Mention, object);
}

/// Adds to `plan` only those filled-in values that `stored` has lost. That includes slugs, since the server has emptied
/// them instead of deriving them again.
pub(crate) fn restore_blanked(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    stored: &Value,
    plan: &mut Value,
) {
    restore(attributes, memory, prior, stored, Tie::Slug, plan);
}

/// Fills the null values of `plan` from `memory`, unless their tie to a changed argument is stronger than `max_tie`.
fn restore(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    stored: &Value,
    max_tie: Tie,
    plan: &mut Value,
) {
    if !memory.has_values() {
        return;
    }
    let changes = Changes::of(attributes, plan, prior);
    let mut stale_keys = BTreeSet::new();
    let traversal = Traversal::new(attributes, [prior, stored]);
    traversal.visit(plan, |place, planned, [prior, stored]| {
        let attribute = place.attribute;
        let may_have_filled_values = memory.covers(&place.key);
        if !may_have_filled_values || stale_keys.contains(&place.key) {
            return Then::Skip;
        }
        if let Some(filled) =
            missing_value(memory, &place.key, &attribute.kind, planned, prior, stored)
        {
            let tie = changes.tie_of(attribute, &filled);
            if tie.is_none_or(|tie| tie <= max_tie) {
                *planned = filled;
            }
            return Then::Skip;
        }
        restore_entries(memory, place, prior, stored, planned);
        // What the server filled into an edited element, or into an object with another id or type, may not fit any
        // more.
        stale_keys.extend(keys_in_edited_elements(place, planned, prior));
        stale_keys.extend(keys_of_stale_members(place, planned, prior));
        Then::Descend
    });
}

/// Adds the filled-in entries, if `place` is a map.
fn restore_entries(
    memory: &Memory,
    place: &Place<'_>,
    prior: &Value,
    stored: &Value,
    planned: &mut Value,
) {
    let Kind::Map(kind) = place.attribute.kind else {
        return;
    };
    for name in memory
        .children(&place.key)
        .into_iter()
        .map(pointer::unescape)
    {
        let [planned_entry, prior, stored] =
            [&*planned, prior, stored].map(|map| member(map, &name));
        let key = entry_key(&place.key, &name);
        let Some(filled) = missing_value(memory, &key, kind, planned_entry, prior, stored) else {
            continue;
        };
        match planned {
            Value::Map(entries) => {
                entries.insert(name, filled);
            }
            Value::Null => *planned = Value::map([(name, filled)]),
            _ => {}
        }
    }
}

/// The value that the server filled in at `key`, if neither Terraform nor the server has one there.
fn missing_value(
    memory: &Memory,
    key: &str,
    kind: &Kind,
    planned: &Value,
    prior: &Value,
    stored: &Value,
) -> Option<Value> {
    if !planned.is_null() || !prior.is_null() || !is_zero(stored) {
        return None;
    }
    memory.filled(key, kind).filter(|filled| !is_zero(filled))
}
