//! Decides which values of a read stand for secrets, and so must not be sent back.
//!
//! The state has the password `old`, and the read shows `9f86d081`:
//!
//! | Circumstance | The value is | The passwords of other elements |
//! | --- | --- | --- |
//! | The configuration has `9f86d081` | Real | Are sent back |
//! | No write has shown a digest | Someone's new password | Are sent back |
//! | Any other | A digest | Are left out |

use crate::resource::state::settle;
use crate::resource::write::Write;
use crate::wire::request::Masks;
use tfsdk::Value;

/// The masks of the read before `write`, which has `stored` for this resource.
pub(crate) fn of_read(write: Write<'_>, stored: &Value) -> Masks {
    let (resource, content) = (write.resource, write.decision.content());
    let mut masks = Masks::of(resource.declaration.attributes, content, stored);
    // The edits that were applied to a stale read have secrets as they were sent, whatever the server shows.
    let was_stale = write.exchange.pre_read().has_caught_up;
    if was_stale || content.prior.is_null() || stored.is_null() {
        return masks;
    }
    masks.explain_by(content.config, stored);
    if resource.memory().has_seen_secrets_as_sent() {
        let refreshed = settle::refreshed(resource, content.prior, stored.clone());
        masks.explain_by(&refreshed, stored);
    }
    masks
}
