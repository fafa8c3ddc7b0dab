//! Adds the *foreign* elements, those that Terraform does not manage, to a write that replaces a shared collection and
//! would otherwise delete them. They come from a read just before the request. The result is a copy of the write's
//! [`Decision`], from which the body is built.
//!
//! ```text
//! state: [ann]    plan: [bob]
//!
//! GET   /teams/7    {"users": ["ann", "eve"]}
//! PATCH /teams/7    {"users": ["bob", "eve"]}
//! ```

use super::elements::empty;
use super::order::{interleaved, order_of_set, places_of_foreign};
use super::takeover::require_no_takeover;
use super::{shared_in, split};
use crate::convergence::typed;
use crate::declaration::Attribute;
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::preserve::reads::unread;
use crate::resource::preserve::unmanaged;
use crate::resource::preserve::{before, masks, read_first};
use crate::resource::read;
use crate::resource::waiting::consistency;
use crate::resource::write::Write;
use crate::value::{at, untyped};
use crate::wire::request::{Decision, Masks};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The decision of `write` with the foreign elements; `None` if the request has no shared collection, or the object is gone.
pub(crate) async fn decision_with_foreign_elements(
    write: Write<'_>,
) -> Result<Option<Decision>, Failure> {
    let declaration = write.resource.declaration;
    let (exchange, update) = (write.exchange, write.operation);
    let (attributes, content) = (declaration.attributes, write.decision.content());
    let replaced = shared_in(declaration, update, write.decision);
    if replaced.is_empty() {
        return Ok(None);
    }
    let Some((current, json)) = read_current(write).await? else {
        return Ok(None);
    };
    // As after any read before a write: keep its secrets out of logs, and note what others have changed since the refresh.
    exchange.mask_secrets_of(&current);
    read_first::note_changes_of_others(write, &current);
    // Terraform sorts a set, but the request sends its elements in the server's order.
    let orders = replaced
        .iter()
        .filter_map(|(address, _)| order_of_set(attributes, address, &json));
    exchange.pre_read().set_orders(orders.collect());

    // A mask such as `****` in a foreign element would overwrite its secret, so masks are left out.
    let mut masks = masks::of_read(write, &current);
    // In those elements, any attribute that reads should not return is presumed to be masked, even if it is no secret.
    masks.is_foreign = true;
    let mut decision = write.decision.clone();
    for (address, attribute) in replaced {
        let stored = at(&current, address);
        require_no_takeover(write, (address, attribute), stored)?;
        let foreign = sendable_foreign(write, address, attribute, stored, &masks);
        include_foreign(write, address, attribute, stored, &foreign, &mut decision);
    }
    // If the plan removes an object that must stay for its foreign elements, its other members are cleared.
    decision.clear_members_of_removed(content);
    collect_unmanaged_properties(write, &decision, &json);
    Ok(Some(decision))
}

/// The request also sends back the *unmanaged* properties, which have no attribute. They are
/// collected for the new `decision`, because foreign elements have some too, and shift the indexes of the managed ones.
fn collect_unmanaged_properties(write: Write<'_>, decision: &Decision, json: &Json) {
    let (exchange, operation) = (write.exchange, write.operation);
    // If this operation was accepted before, and its read still holds, they have been collected already.
    let is_done = exchange.pre_read().is_current() && exchange.ledger().has_accepted(operation);
    if unmanaged::can_send_back(write) && !is_done {
        unmanaged::keep_unmanaged(write.with(decision), json);
    }
}

/// The object and its JSON, read again while it lags behind earlier writes; `None` if it is gone.
async fn read_current(write: Write<'_>) -> Result<Option<(Value, Json)>, Failure> {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let needs_further_reads = exchange.pre_read().needs_parts();
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        // A lagging read may lack what other resources of this run have written, so the reader adds those edits.
        exchange.pre_read().mark_tried();
        let reader = exchange.capturing(shared_object::recent_edits(write), needs_further_reads);
        let fetched = read::fetch(declaration, &reader, write.arguments)
            .await
            .map_err(unread)?;
        let Some(current) = fetched else {
            return Ok(None);
        };
        let captured = reader.into_captured();
        if !before::awaits_newer_read(declaration, exchange, &current.value, &mut retries).await? {
            exchange.note_read_before_write(&current.value, &captured);
            return Ok(Some((current.value, captured.json)));
        }
    }
}

/// The foreign elements of `stored` without masks such as `****`.
fn sendable_foreign(
    write: Write<'_>,
    address: &str,
    attribute: &'static Attribute,
    stored: &Value,
    masks: &Masks,
) -> Value {
    let content = write.decision.content();
    let in_plan_and_state = [at(content.plan, address), at(content.prior, address)];
    let (_, foreign) = split(
        write.resource,
        (address, attribute),
        &in_plan_and_state,
        stored,
    );

    let json = untyped::json(&foreign).unwrap_or_default();
    typed(&attribute.kind, &masks.strip_value(&json, attribute))
}

/// Puts `foreign` into both the plan and the prior state of `decision`, so that those elements are no change.
fn include_foreign(
    write: Write<'_>,
    address: &'static str,
    attribute: &Attribute,
    stored: &Value,
    foreign: &Value,
    decision: &mut Decision,
) {
    let content = write.decision.content();
    let planned = at(content.plan, address);
    let in_plan_and_state = [planned, at(content.prior, address)];
    // Write-only values come from the configuration by index, so its elements must shift too.
    if attribute.kind.has(|member| member.write_only) {
        let places = places_of_foreign(attribute, planned, stored, in_plan_and_state);
        decision.make_room(address, &places);
    }
    let whole_collection = |object: &Value| {
        let managed = at(object, address);
        let places = places_of_foreign(attribute, managed, stored, in_plan_and_state);
        match interleaved(managed, foreign, places) {
            // The body must have this attribute even if it is unchanged, so it is sent empty.
            Value::Null if write.operation.always.contains(&address) => {
                Some(empty(&attribute.kind))
            }
            // The decision keeps its value.
            Value::Null => None,
            all => Some(all),
        }
    };
    let plan_and_prior = [decision.content().plan, decision.content().prior].map(whole_collection);
    decision.include_foreign(address, plan_and_prior);
}
