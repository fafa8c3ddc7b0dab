//! Decides which values of a read stand for secrets, and so must not be sent back.
//!
//! The state has the password `old`, and the read shows `9f86d081`:
//!
//! | Circumstance | The value is | The passwords of other elements |
//! | --- | --- | --- |
//! | The configuration has `9f86d081` | Real | Are sent back |
//! | No write has shown a digest, with the safeguard `unmanaged_values` | Someone's new password | Are sent back |
//! | Any other | A digest | Are left out |

use crate::declaration::Safeguard;
use crate::exchange::Exchange;
use crate::resource::state::settle;
use crate::resource::write::Write;
use crate::wire::request::Masks;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The masks of the read before `write`, which has `stored` for this resource.
pub(crate) fn of_read(write: Write<'_>, stored: &Value) -> Masks {
    let (resource, content) = (write.resource, write.decision.content());
    let mut masks = Masks::of(resource.declaration.attributes, content, stored);
    // The edits that were applied to a stale read have secrets as they were sent, whatever the server shows.
    let was_stale = write.exchange.omitted_secrets().has_caught_up();
    if was_stale || content.prior.is_null() || stored.is_null() {
        return masks;
    }
    masks.explain_by(content.config, stored);
    // The oldest states record no digests, so a mapping without the safeguard must go on presuming them.
    let needs_evidence = write.exchange.has(Safeguard::UnmanagedValues);
    if needs_evidence && resource.memory().has_seen_secrets_as_sent() {
        let refreshed = settle::refreshed(resource, content.prior, stored.clone());
        masks.explain_by(&refreshed, stored);
    }
    masks
}

/// `json`, the object as just read, without its masks and hashes. If it had any, the exchange keeps `json`, so that
/// `side_effects::masked` can check whether the secrets have survived the write.
pub(crate) fn unmasked(exchange: &Exchange<'_>, masks: &Masks, json: &Json) -> Json {
    let stripped = masks.strip(json);
    if stripped != *json {
        exchange
            .omitted_secrets()
            .add_masked(masks.clone(), json.clone());
    }
    stripped
}
