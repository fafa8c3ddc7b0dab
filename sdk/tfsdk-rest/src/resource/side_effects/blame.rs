//! Decides for `hidden_losses` whether the writes of an RPC have caused a difference that no attribute shows. They can
//! have caused it only in a part of the object that a body has replaced. Properties are matched by name alone.
//!
//! A *conversion* is a mapping's expression that computes an attribute from the response. `[.members[].name]` hides
//! each member's `role`, so a *difference* in `role` between the object before and after the writes is in no attribute.
//!
//! | Difference | Example | Blamed on the writes |
//! | --- | --- | --- |
//! | `Rounded` | 1500 MB are 1000, and the attribute says 1 GB for both | If an update had the property |
//! | `Reordered` | `[a, b]` is `[b, a]` | Never |
//! | `ElementRemoved` | A member whom the conversion filters out is gone | If a body had the list, or was a full one |
//! | `Overwritten` | `role` is `user`, and was `admin` | If no body had `role`, and the change looks like a reset |
//! | `PropertyRemoved` | `role` is gone | If that looks like a reset, unless a body had it at the top level |

use super::reset::is_erased;
use super::{AfterWrites, unplanned};
use crate::resource::members::adoption;
use crate::value::hidden::{Change, Difference};
use crate::value::pointer;
use crate::wire::request::Phase;
use std::collections::BTreeSet;
use tfsdk_conventions::{fold, secret, stamp};

/// What the writes had, and so what they can be blamed for. A *folded* name has no case or separators.
pub(super) struct Writes {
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

impl Writes {
    /// `None` unless an existing object was read and then written, and expressions convert its responses. A hook rules
    /// the check out: `value::hidden` converts made-up objects, and a hook may have side effects.
    pub(super) fn with_conversions(rpc: AfterWrites<'_>) -> Option<Self> {
        let (resource, exchange, decision) = (rpc.resource, rpc.exchange, rpc.decision);
        // `exchange::gate` has recorded in `sent_back` what each body had after all expressions.
        let sent = exchange.pre_read().sent_back.take_properties();
        let has_full_body = exchange.pre_read().sent_back.has_full_body;
        let has_baseline = exchange.pre_read().baseline().is_some();
        // Even a create writes an existing object if that always exists, as with `PUT /accounts/7/settings`.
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
            .iter()
            .filter_map(|address| address.rsplit('.').next());
        let read_only = resource
            .declaration
            .binding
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
    pub(super) fn have_caused(&self, difference: &Difference<'_>) -> bool {
        let (place, steps) = (difference.place, &difference.place.steps);
        // `steps` lead to the difference: the names of properties, and the keys or indexes of elements.
        let is_replaced = self.has_full_body || steps.iter().any(|step| self.sent.contains(step));
        let is_reported = steps.iter().any(|step| self.reported.contains(&fold(step)));
        if !is_replaced || is_reported || steps.iter().any(|step| self.is_set_by_server(step)) {
            return false;
        }
        // For an element, `property` is the name of its list.
        let is_sent = self.sent.contains(&place.property);
        let is_top_level = steps.len() == 1;
        // The element may have been replaced by another, for which the server has chosen values of its own.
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
            // The request has set or removed the property itself. A nested property that is gone is checked below,
            // even if a body had its name.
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
