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
//! | Has a planned change also undone a change by someone else? | `overwritten` |
//! | Does a conversion hide a change? | `raw` |
//! | Are two elements the same object? | `same_object` |

mod overwritten;
mod raw;
mod same_object;
mod search;

pub(crate) use raw::{Converted, find_raw};
pub(super) use same_object::counterparts;
pub(crate) use same_object::has_another_id;
pub(crate) use search::find;

use super::versions::is_version;
use crate::declaration::Attribute;
use crate::value::secrets::may_be_secret;
use crate::value::{elements, member};
use crate::wire::request::address;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::secret;

/// For the address of each changed argument, its values before and after the write; `None` if they may be secret.
pub(crate) type Unplanned = BTreeMap<String, Option<[Value; 2]>>;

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

/// Records the first change at the address of `chain`, the attributes that lead to the value.
pub(super) fn record(
    found: &mut Unplanned,
    chain: &[&'static Attribute],
    before: &Value,
    after: &Value,
) {
    let is_secret = holds_secret(chain) || names_credential(before) || names_credential(after);
    let values = || (!is_secret).then(|| [before.clone(), after.clone()]);
    found.entry(address(chain)).or_insert_with(values);
}

/// Whether reads show the argument, and a change of it is not part of every write.
pub(super) fn is_compared(attribute: &Attribute) -> bool {
    attribute.is_argument() && attribute.returned && !attribute.write_only && !is_version(attribute)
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
    attribute.is_form() || conflicting.any(is_set)
}

fn holds_secret(chain: &[&Attribute]) -> bool {
    let has_secret_member = |last: &&Attribute| last.kind.has(may_be_secret);
    chain.iter().any(|attribute| may_be_secret(attribute))
        || chain.last().is_some_and(has_secret_member)
}

/// Whether a key or a string in `value` mentions a credential. Someone else may have put a secret into a map or a
/// document that is not marked as sensitive.
fn names_credential(value: &Value) -> bool {
    match value.undynamic() {
        Value::Map(entries) | Value::Object(entries) => entries
            .iter()
            .any(|(key, entry)| secret::mentions_credential(key) || names_credential(entry)),
        Value::String(text) => secret::mentions_credential(text),
        other => elements(other).iter().any(names_credential),
    }
}
