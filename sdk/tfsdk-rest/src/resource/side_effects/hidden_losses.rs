//! Finds what the writes of a type with expressions have done to the parts of its object that no attribute shows.

use super::unplanned;
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::members::adoption;
use crate::resource::preserve::unmanaged::{self, is_erased};
use crate::value::hidden::{Change, Difference};
use crate::value::pointer;
use crate::wire::request::{Decision, Phase};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, secret, stamp};

/// What the writes had, and so what they can be blamed for.
struct Writes {
    /// The names of the properties in their bodies.
    properties: BTreeSet<String>,
    has_full_body: bool,
    phase: Phase,
    /// The folded names of the changed attributes, without a final `id`.
    changed: Vec<String>,
    /// The folded names of the attributes whose raw values another warning shows.
    reported: Vec<String>,
    /// The names of the properties that no request can set.
    read_only: Vec<String>,
}

impl Writes {
    fn have_caused(&self, difference: &Difference<'_>) -> bool {
        let Difference {
            change,
            place,
            stored,
            new,
        } = *difference;
        let is_sent = self.properties.contains(&place.property);
        let is_replaced = self.has_full_body
            || place
                .steps
                .iter()
                .any(|step| self.properties.contains(step));
        let is_reported = place
            .steps
            .iter()
            .any(|step| self.reported.contains(&fold(step)));
        let is_servers = |step: &String| changes_by_itself(step) || self.read_only.contains(step);
        if !is_replaced || is_reported || place.steps.iter().any(is_servers) {
            return false;
        }
        let is_top_level = place.steps.len() == 1;
        // As `owner_name` follows `owner_id`.
        let follows_plan = is_top_level
            && self
                .changed
                .iter()
                .any(|name| fold(&place.property).starts_with(name.as_str()));
        match change {
            Change::Rounded if place.is_doubtful => false,
            // A create shows no prior values, and the stored form of a secret may change with every write.
            Change::Rounded => {
                is_sent && self.phase == Phase::Update && !secret::is_masked(&place.property)
            }
            // Many servers return a list in any order.
            Change::Reordered => false,
            Change::ElementRemoved => is_sent || self.has_full_body,
            Change::Overwritten if is_sent || place.is_in_reference && !is_top_level => false,
            Change::PropertyRemoved if is_sent && is_top_level => false,
            Change::Overwritten | Change::PropertyRemoved => {
                !follows_plan && is_erased([stored, new], place.is_doubtful)
            }
        }
    }
}

fn changes_by_itself(name: &str) -> bool {
    stamp::is_of_server(name)
        || stamp::is_set_by_changes(name, false)
        || matches!(fold(name).as_str(), "status" | "state")
}

/// The paths of the lost properties. Rounded values and lost elements go to the ledger, because they are named even if
/// the plan removes their attribute.
pub(crate) async fn hidden_losses(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
) -> Vec<String> {
    let mut properties = Vec::new();
    for (change, path) in confirmed_losses(resource, exchange, known, decision).await {
        match change {
            Change::Overwritten | Change::PropertyRemoved => properties.push(path),
            _ => exchange.ledger().add_side_effects([path]),
        }
    }
    properties
}

/// A read confirms them, because the response to a write may omit anything.
async fn confirmed_losses(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
) -> Vec<(Change, String)> {
    let Some(writes) = converted_writes(resource, exchange, decision) else {
        return Vec::new();
    };
    let last = exchange.last_captured().and_then(|last| last.original);
    let suspected = last.map(|after| losses(exchange, &writes, after));
    if suspected.as_ref().is_some_and(Vec::is_empty) {
        return Vec::new();
    }
    match unmanaged::read_captured(resource, exchange, known, Vec::new()).await {
        Ok(Some((_, read))) => losses(exchange, &writes, read.original.unwrap_or(read.json)),
        _ => suspected.unwrap_or_default(),
    }
}

/// `None` unless an object with expressions was read and then written.
fn converted_writes(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
) -> Option<Writes> {
    let properties = exchange.pre_read().sent_back.take_properties();
    let has_full_body = exchange.pre_read().sent_back.has_full_body;
    let has_baseline = exchange.pre_read().baseline().is_some();
    let is_new = decision.phase == Phase::Create && !adoption::always_exists(resource.declaration);
    if is_new
        || properties.is_empty()
        || !has_baseline
        || !exchange.transforms?.reads_by_expressions_alone()
    {
        return None;
    }
    let changed = decision
        .changes()
        .map(|attribute| fold(attribute.name.trim_end_matches("_id")));
    let reported =
        unplanned::hidden_by_conversions(resource.declaration, exchange).unwrap_or_default();
    let reported = reported
        .keys()
        .filter_map(|address| address.rsplit('.').next());
    let read_only = resource
        .options
        .read_only
        .iter()
        .filter_map(|place| place.rsplit('/').next());
    Some(Writes {
        read_only: read_only.map(pointer::unescape).collect(),
        properties,
        has_full_body,
        phase: decision.phase,
        changed: changed.collect(),
        reported: reported.map(fold).collect(),
    })
}

/// `after` is the last object that was read, before the expression of the resource.
fn losses(exchange: &Exchange<'_>, writes: &Writes, after: Json) -> Vec<(Change, String)> {
    let before = exchange.pre_read().original();
    let Some((transforms, before)) = exchange.transforms.zip(before) else {
        return Vec::new();
    };
    let after = exchange.pre_read().original_of_last(&after).json;
    let mut paths = Vec::new();
    transforms.find_hidden(&before, &after, &mut |difference| {
        if writes.have_caused(difference) {
            paths.push((difference.change, difference.place.steps.join("/")));
        }
    });
    paths
}
