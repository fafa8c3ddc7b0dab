//! What the read before a write has found that is not Terraform's. All attempts, follow-up requests and repairs of one
//! RPC add to it and build on it, so the exchange holds it.
//!
//! [`PreRead`] has the values that requests send back, and
//! `concurrent` the changes that someone else has made since the plan. `baseline` has the object itself, and
//! `sent_back` what the gate has made of it. `omission` decides what a request may leave out after a rejection.

mod baseline;
mod concurrent;
mod omission;
mod sent_back;

pub(crate) use baseline::Baseline;
pub(super) use concurrent::ConcurrentChanges;
pub(crate) use omission::{Guarded, Omission};

use super::Exchange;
use crate::failure::Rejection;
use crate::wire::request::Order;
use crate::wire::request::kept::{Kept, Reason};
use sent_back::SentBack;
use std::sync::{Arc, MutexGuard};
use tfsdk::value::json::Json;

/// A shorter value could be in an error message by chance.
const MIN_MENTIONED_VALUE: usize = 4;

#[derive(Debug, Default)]
pub(crate) struct PreRead {
    baseline: Option<Arc<Baseline>>,
    /// If an expression takes the response of the read, the bodies that may have the object: until the baseline, and since.
    early_bodies: Vec<Vec<u8>>,
    bodies: Vec<Vec<u8>>,
    latest: Option<Arc<Baseline>>,
    /// The unmanaged properties that a write sends back, so that they are not erased.
    kept: Vec<Kept>,
    /// The unmanaged properties that the server has refused to take back.
    withheld: Vec<Kept>,
    /// Those of an element that the plan may have replaced with another, which must not inherit them.
    pub doubtful: Vec<Kept>,
    /// The shared sets that a write sends back.
    orders: Vec<Order>,
    pub sent_back: SentBack,
    /// Whether the last read lacked edits of this run, which were then applied to it.
    pub has_caught_up: bool,
    was_tried: bool,
    is_read_since_write: bool,
    is_current: bool,
    needs_parts: bool,
    blanks_omitted: bool,
}

impl Exchange<'_> {
    pub(crate) fn pre_read(&self) -> MutexGuard<'_, PreRead> {
        self.pre_read.lock()
    }
}

impl PreRead {
    /// Whether the kept and withheld properties come from a read that still holds.
    pub(crate) fn is_current(&self) -> bool {
        self.is_current
    }

    /// Makes the next write read the object again.
    pub(crate) fn expire(&mut self) {
        self.is_current = false;
    }

    /// Makes the next write begin as if nothing had been read.
    pub(crate) fn start_over(&mut self) {
        (self.is_current, self.was_tried, self.latest) = (false, false, None);
    }

    /// Begins a new read. Only the properties that the server has demanded stay kept.
    pub(crate) fn renew(&mut self) {
        self.kept
            .retain(|property| property.reason == Reason::Demanded);
        self.is_current = true;
    }

    /// Whether a request replaces an object that only a further read returns.
    pub(crate) fn needs_parts(&self) -> bool {
        self.needs_parts
    }

    pub(crate) fn require_parts(&mut self) {
        self.needs_parts = true;
    }

    /// Whether the server erases what a partial body lacks.
    pub(super) fn blanks_omitted(&self) -> bool {
        self.blanks_omitted
    }

    pub(crate) fn mark_blanks_omitted(&mut self) {
        self.blanks_omitted = true;
    }

    pub(super) fn orders(&self) -> &[Order] {
        &self.orders
    }

    pub(crate) fn set_orders(&mut self, orders: Vec<Order>) {
        self.orders = orders;
    }

    pub(crate) fn kept(&self) -> &[Kept] {
        &self.kept
    }

    /// The kept properties for one body. A follow-up request replaces only the objects in it.
    pub(super) fn kept_by_request(&self, is_main: bool) -> Vec<Kept> {
        let kept = self.kept.iter();
        let kept = kept.filter(|property| is_main || property.is_inside_property());
        kept.cloned().collect()
    }

    pub(crate) fn keep(&mut self, properties: impl IntoIterator<Item = Kept>) {
        self.kept.extend(properties);
    }

    /// Stops sending back the properties at these pointers.
    pub(crate) fn forget(&mut self, pointers: &[String]) {
        self.kept
            .retain(|property| !pointers.contains(&property.pointer));
    }

    /// Whether a request has had the property at `pointer` because the server demanded it.
    pub(crate) fn was_demanded(&self, pointer: &str) -> bool {
        let mut all = self.kept.iter().chain(&self.withheld);
        all.any(|property| property.pointer == pointer && property.reason == Reason::Demanded)
    }

    pub(crate) fn withheld(&self) -> &[Kept] {
        &self.withheld
    }

    pub(crate) fn is_withheld(&self, property: &Kept) -> bool {
        self.withheld
            .iter()
            .any(|other| other.pointer == property.pointer)
    }

    /// Withholds the kept properties whose name or value is in the rejection. Returns whether there were any.
    pub(crate) fn withhold_mentioned(&mut self, omission: Omission<'_>) -> bool {
        let rejection = omission.rejection;

        let is_mentioned = |property: &Kept| {
            // A complaint about one element is no reason to drop them all.
            if property
                .names_in_elements()
                .iter()
                .any(|name| rejection.mentions(name))
            {
                return false;
            }

            // If the server means another property, omitting `{}` or `[]` loses nothing.
            let may_be_meant =
                has_no_elements(&property.value) && rejection.may_mention(&property.name());
            may_be_meant
                || property.names().iter().any(|name| rejection.mentions(name))
                || mentions_value(rejection, property)
        };
        let (mentioned, others): (Vec<_>, _) = std::mem::take(&mut self.kept)
            .into_iter()
            .partition(|property| is_mentioned(property) && omission.allows(property));
        self.kept = others;

        self.withheld.extend_from_slice(&mentioned);
        self.sent_back.refuse_mentioned(omission) || !mentioned.is_empty()
    }

    /// The properties that requests still have after `rejection`.
    pub(crate) fn guarded(&self, rejection: &Rejection) -> Guarded {
        let kept = self.kept.iter();
        let mut kept = kept.filter(|property| property.reason != Reason::Elements);
        let restored = self.sent_back.restored.difference(&self.sent_back.refused);
        let names = kept.clone().map(Kept::name).chain(restored.cloned());
        let mut guarded = Guarded::named(names.collect(), rejection);
        guarded.is_mentioned |= kept.any(|property| mentions_value(rejection, property));
        guarded
    }
}

fn has_no_elements(json: &Json) -> bool {
    json.as_array().is_some_and(<[Json]>::is_empty) || *json == Json::object()
}

fn mentions_value(rejection: &Rejection, property: &Kept) -> bool {
    let value = property.value.as_str().unwrap_or_default();
    value.len() >= MIN_MENTIONED_VALUE && rejection.mentions(value)
}
