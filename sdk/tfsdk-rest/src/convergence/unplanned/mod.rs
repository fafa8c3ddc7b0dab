//! Compares the object before the writes of an RPC with the object after them, and finds each argument that has changed
//! although the plan showed no change. Two reads have the same shape, whatever hooks and expressions do to requests.
//!
//! ```text
//! plan           name: "Tea" → "Coffee"
//! read before    {"name": "Tea", "colour": "blue"}
//! read after     {"name": "Coffee", "colour": ""}      colour has changed unplanned
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which arguments have changed unplanned? | `search` |
//! | Is such a change a loss? | `resets` |
//! | Has a planned change also undone a change by someone else? | `overwritten` |
//! | Are two elements the same object? | `same_object` |

mod overwritten;
mod resets;
mod same_object;
mod search;

pub(crate) use resets::Resets;
pub(super) use same_object::counterparts;
pub(crate) use same_object::has_another_id;
pub(crate) use search::{find, find_lost};

use crate::declaration::Attribute;
use crate::value::{aliases, member};
use std::collections::BTreeSet;
use tfsdk::Value;

/// The addresses of the changed arguments.
pub(crate) type Unplanned = BTreeSet<String>;

/// One value in Terraform and on the server.
#[derive(Clone, Copy)]
pub(crate) struct Sides<'a> {
    pub plan: &'a Value,
    pub prior: &'a Value,
    /// The state that a refresh would have made of `before`. It differs from `prior` where someone else has changed the
    /// object since the plan.
    pub refreshed: &'a Value,
    /// The read before the writes.
    pub before: &'a Value,
    /// The read after them.
    pub after: &'a Value,
}

impl Sides<'_> {
    fn member(self, name: &str) -> Self {
        Self {
            plan: match self.plan {
                Value::Unknown(_) => self.plan,
                plan => member(plan, name),
            },
            prior: member(self.prior, name),
            refreshed: member(self.refreshed, name),
            before: member(self.before, name),
            after: member(self.after, name),
        }
    }
}

/// Whether reads show the argument, and a change of it is not part of every write.
pub(super) fn is_compared(attribute: &Attribute) -> bool {
    attribute.is_argument()
        && attribute.returned
        && !attribute.write_only
        && !attribute.is_lock_version()
}

/// Whether `attribute` is a variant, or `object` sets an argument that conflicts with it. The server then derives or
/// clears it.
pub(super) fn has_alternative(
    siblings: &[Attribute],
    attribute: &Attribute,
    object: &Value,
) -> bool {
    let is_set =
        |other: &Attribute| !matches!(member(object, other.name), Value::Null | Value::Unknown(_));
    let mut conflicting = siblings.iter().filter(|other| other.excludes(attribute));
    let has_alias = aliases::other_names(siblings, attribute, object).any(is_set);
    attribute.is_form() || has_alias || conflicting.any(is_set)
}
