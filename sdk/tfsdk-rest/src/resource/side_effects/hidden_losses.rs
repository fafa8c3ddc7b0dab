//! Finds what the writes have done to the parts of an object that its conversions hide. `value::hidden` lists the
//! differences that no attribute shows, `blame` decides which of them the writes have caused, and this file gets the
//! object after the writes and passes the losses on.
//!
//! ```text
//! conversion  members = [.members[].name]
//! before      {"members": [{"name": "ann", "role": "admin"}], "etag": "1"}
//! after       {"members": [{"name": "ann", "role": "user"}],  "etag": "2"}    `role` is lost; `etag` changes by itself
//! ```

use super::AfterWrites;
use super::blame::Writes;
use crate::exchange::Exchange;
use crate::resource::preserve::reads;
use crate::resource::write::DESCEND;
use crate::value::pointer;
use crate::wire::request::Effect;
use tfsdk::value::json::Json;

/// Puts the paths of the losses into the ledger, for `losses` to warn of.
pub(super) async fn note_hidden_losses(rpc: AfterWrites<'_>) {
    let Some(writes) = Writes::with_conversions(rpc) else {
        return;
    };
    let mut removed = Vec::new();
    rpc.decision.walk(&mut |attribute, _, step| {
        if step.effect(attribute) == Effect::Remove {
            removed.push(pointer::of_attribute(attribute));
        }
        DESCEND
    });
    let mut paths = confirmed_losses(rpc, &writes).await;
    // The plan removes these properties on purpose.
    paths.retain(|path| {
        let property = pointer::of(path.rsplit('/').next().unwrap_or_default());
        !removed.iter().any(|place| place.ends_with(&property))
    });
    rpc.exchange.ledger().add_side_effects(paths);
}

/// The losses according to a read. No read is sent if the last response shows none. If the read fails, the losses
/// that the response suggests stand, although a response may simply omit properties.
async fn confirmed_losses(rpc: AfterWrites<'_>, writes: &Writes) -> Vec<String> {
    let exchange = rpc.exchange;
    let mut suspected = Vec::new();
    // An `original` is the JSON before the conversions.
    if let Some(response) = exchange.last_captured().and_then(|last| last.original) {
        suspected = losses_in(exchange, writes, &response);
        if suspected.is_empty() {
            return suspected;
        }
    }
    match reads::read_object(rpc.resource, exchange, rpc.known).await {
        Ok(Some(read)) => losses_in(
            exchange,
            writes,
            read.captured.original.as_ref().unwrap_or(read.json()),
        ),
        _ => suspected,
    }
}

/// Compares the baseline with `after`, the last object that was received. Both are taken as the API sent them, before
/// any expression.
fn losses_in(exchange: &Exchange<'_>, writes: &Writes, after: &Json) -> Vec<String> {
    let before = exchange.pre_read().original();
    let (Some(transforms), Some(before)) = (exchange.transforms, before) else {
        return Vec::new();
    };
    let after = exchange.pre_read().original_of_last(after).json;
    let mut losses = Vec::new();
    transforms.find_hidden(&before, &after, &mut |difference| {
        if writes.have_caused(difference) {
            losses.push(difference.place.steps.join("/"));
        }
    });
    losses
}
