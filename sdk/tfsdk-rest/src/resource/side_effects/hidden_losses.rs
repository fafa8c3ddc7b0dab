//! Finds what the writes have done to the parts of an object that its conversions hide. `value::hidden` lists the
//! differences that no attribute shows, and this file decides which of them the writes have caused.
//!
//! ```text
//! conversion  members = [.members[].name]
//! before      {"members": [{"name": "ann", "role": "admin"}], "etag": "1"}
//! after       {"members": [{"name": "ann", "role": "user"}],  "etag": "2"}    `role` is lost; `etag` changes by itself
//! ```

use super::erased::is_erased;
use super::{AfterWrites, unplanned};
use crate::exchange::Exchange;
use crate::resource::members::adoption;
use crate::resource::preserve::reads;
use crate::value::hidden::{Change, Difference};
use crate::value::pointer;
use crate::wire::request::Phase;
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, secret, stamp};

/// What the writes had, and so what they can be blamed for. A *folded* name has no case or separators.
struct Writes {
    phase: Phase,
    /// Whether one of them has replaced the whole object.
    has_full_body: bool,
    /// The names of the properties in their bodies.
    sent: BTreeSet<String>,
    /// The folded names of the changed attributes, without a final `_id`.
    changed: Vec<String>,
    /// The folded names of the attributes whose raw values another warning shows.
    reported: Vec<String>,
    /// The names of the properties that no request can set.
    read_only: Vec<String>,
}

struct Loss {
    change: Change,
    path: String,
}

/// The paths of the overwritten and removed properties, for the warning of `erased`. That warning skips the attributes
/// that the plan removes. Rounded values and lost elements are reported even then, so they go to the ledger, of which
/// `losses` warns.
pub(super) async fn hidden_losses(rpc: AfterWrites<'_>) -> Vec<String> {
    let Some(writes) = Writes::with_conversions(rpc) else {
        return Vec::new();
    };
    let mut properties = Vec::new();
    for Loss { change, path } in confirmed_losses(rpc, &writes).await {
        match change {
            Change::Overwritten | Change::PropertyRemoved => properties.push(path),
            _ => rpc.exchange.ledger().add_side_effects([path]),
        }
    }
    properties
}

/// The losses according to a read. The read is saved if the last response shows none. If it fails, the losses that the
/// response suggests stand, although a response may simply omit properties.
async fn confirmed_losses(rpc: AfterWrites<'_>, writes: &Writes) -> Vec<Loss> {
    let exchange = rpc.exchange;
    let mut suspected = Vec::new();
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
fn losses_in(exchange: &Exchange<'_>, writes: &Writes, after: &Json) -> Vec<Loss> {
    let before = exchange.pre_read().original();
    let (Some(transforms), Some(before)) = (exchange.transforms, before) else {
        return Vec::new();
    };
    let after = exchange.pre_read().original_of_last(after).json;
    let mut losses = Vec::new();
    transforms.find_hidden(&before, &after, &mut |difference| {
        if writes.have_caused(difference) {
            losses.push(Loss {
                change: difference.change,
                path: difference.place.steps.join("/"),
            });
        }
    });
    losses
}

impl Writes {
    /// `None` unless an existing object was read and then written, and expressions convert its responses. A hook rules
    /// the check out: `value::hidden` converts made-up objects, and a hook may have side effects.
    fn with_conversions(rpc: AfterWrites<'_>) -> Option<Self> {
        let (resource, exchange, decision) = (rpc.resource, rpc.exchange, rpc.decision);
        let sent = exchange.pre_read().sent_back.take_properties();
        let has_full_body = exchange.pre_read().sent_back.has_full_body;
        let has_baseline = exchange.pre_read().baseline().is_some();
        let is_new =
            decision.phase == Phase::Create && !adoption::always_exists(resource.declaration);
        if is_new || sent.is_empty() || !has_baseline {
            return None;
        }
        if !exchange.transforms?.reads_by_expressions_alone() {
            return None;
        }
        let changed = decision
            .changes()
            .map(|attribute| fold(attribute.name.trim_end_matches("_id")));
        let reported = unplanned::hidden_by_conversions(resource.declaration, exchange);
        let reported = reported
            .keys()
            .filter_map(|address| address.rsplit('.').next());
        let read_only = resource
            .options
            .read_only
            .iter()
            .filter_map(|place| place.rsplit('/').next());
        Some(Self {
            phase: decision.phase,
            has_full_body,
            sent,
            changed: changed.collect(),
            reported: reported.map(fold).collect(),
            read_only: read_only.map(pointer::unescape).collect(),
        })
    }

    /// Whether the writes are to blame for `difference`, and no other warning names it.
    fn have_caused(&self, difference: &Difference<'_>) -> bool {
        let (place, steps) = (difference.place, &difference.place.steps);
        // `steps` are the property names on the way to the difference, such as `members` and `role`.
        let is_replaced = self.has_full_body || steps.iter().any(|step| self.sent.contains(step));
        let is_reported = steps.iter().any(|step| self.reported.contains(&fold(step)));
        if !is_replaced || is_reported || steps.iter().any(|step| self.is_set_by_server(step)) {
            return false;
        }
        let is_sent = self.sent.contains(&place.property);
        let is_top_level = steps.len() == 1;
        let may_be_in_new_element = place.is_doubtful;
        match difference.change {
            // The body had the value, and converting it to the attribute and back has changed it. That does not count
            // in a create, whose plan shows the value as new, or for a secret, whose stored form may change with every
            // write.
            Change::Rounded => {
                is_sent
                    && !may_be_in_new_element
                    && self.phase == Phase::Update
                    && !secret::is_masked(&place.property)
            }
            // Many servers return a list in any order.
            Change::Reordered => false,
            Change::ElementRemoved => is_sent || self.has_full_body,
            // The request has set or removed the property itself.
            Change::Overwritten if is_sent => false,
            Change::PropertyRemoved if is_sent && is_top_level => false,
            // The property describes another object, as `owner/email` does.
            Change::Overwritten if place.is_in_reference && !is_top_level => false,
            Change::Overwritten | Change::PropertyRemoved => {
                let follows_plan = is_top_level && self.follows_changed_attribute(&place.property);
                !follows_plan && is_erased(difference.stored, difference.new, may_be_in_new_element)
            }
        }
    }

    fn is_set_by_server(&self, name: &String) -> bool {
        // Nothing declares the type of a hidden property.
        let is_date_time = false;
        stamp::is_of_server(name)
            || stamp::is_set_by_changes(name, is_date_time)
            || matches!(fold(name).as_str(), "status" | "state")
            || self.read_only.contains(name)
    }

    /// Whether the server derives `property` from an attribute that the plan changes, as `owner_name` from `owner_id`.
    fn follows_changed_attribute(&self, property: &str) -> bool {
        self.changed
            .iter()
            .any(|name| fold(property).starts_with(name.as_str()))
    }
}
