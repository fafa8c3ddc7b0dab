//! Decides whether the object has lost a *withheld* property: an unmanaged one that a request could not send back.
//!
//! | Withheld | After the write | Lost |
//! | --- | --- | --- |
//! | `"owner": "ann"` | No `owner` | Yes |
//! | `"size": 3`, which the server has rejected by name | `"size": 2` | No: the server computes it |
//! | `"slug": "old"`, while the plan renames the object | `"slug": "new"` | No: it follows the name |

use super::AfterWrites;
use super::reset::is_erased;
use crate::wire::request::kept::{Kept, Reason};
use tfsdk::value::json::Json;

/// Whether the object `after` the write has lost the withheld `property`. `unmanaged_after` has the unmanaged
/// properties of that object.
pub(super) fn is_lost(
    rpc: AfterWrites<'_>,
    property: &Kept,
    after: &Json,
    unmanaged_after: &[Kept],
) -> bool {
    let (declaration, content) = (rpc.resource.declaration, rpc.decision.content());
    let raw = after.pointer(&property.pointer).unwrap_or(&Json::Null);
    // The body had only the ids of these references, so the other properties of each, such as `role`, are compared.
    if let Reason::Reference(key) = property.reason {
        let may_change = false;
        return key.has_lost([&property.value, raw], |[old, new]| {
            is_erased(old, new, may_change)
        });
    }
    let counterpart = unmanaged_after
        .iter()
        .find(|candidate| candidate.pointer == property.pointer);
    let new = match counterpart {
        // The server computes a property that it rejects in requests, and still returns.
        Some(_) if rpc.exchange.pre_read().was_rejected(&property.pointer) => return false,
        Some(counterpart) => &counterpart.value,
        // It no longer counts as unmanaged, but the object still has it.
        None if *raw == property.value => return false,
        None => &Json::Null,
    };
    // An element with another key may be a new one, for which the server has chosen values of its own.
    let may_be_in_new_element = property.is_doubtful && !property.is_masked();
    // A value that the server derives from a changed argument, such as a slug, changes on purpose too.
    let may_change = may_be_in_new_element || property.is_outdated(declaration.attributes, content);
    is_erased(&property.value, new, may_change)
}
