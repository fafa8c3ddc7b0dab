//! The changes that someone else has made between the plan and an update.

use crate::convergence::Theirs;
use crate::exchange::Exchange;
use crate::value::member;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::MutexGuard;
use tfsdk::Value;

#[derive(Debug, Default)]
pub(crate) struct ConcurrentChanges {
    /// The prior state of an update; null in any other RPC.
    prior: Value,
    /// The configuration and the plan of an update that a plan has shown.
    planned: Option<[Value; 2]>,
    /// Whether that state is an object which a create has found, so that no plan has shown it.
    is_adoption: bool,
    /// Whether a read before the first write has been compared with it.
    is_checked: bool,
    /// The attributes that were read only just before their own requests, as those under `members` are.
    late_reads: BTreeMap<&'static str, Value>,
    /// Whether the object after the writes has been compared with that before them.
    is_reported: bool,
    unconfigured: Option<Theirs>,
    /// The object in the newest read before a write; null if there was none.
    newest: Value,
    contested: BTreeSet<&'static str>,
    /// The values that [`Self::record_contested`] has found in them.
    values: BTreeMap<&'static str, Value>,
}

impl Exchange<'_> {
    pub(crate) fn concurrent_changes(&self) -> MutexGuard<'_, ConcurrentChanges> {
        self.concurrent_changes.lock()
    }
}

impl ConcurrentChanges {
    /// Has the first read before a write compared with `prior`.
    pub(crate) fn check_against(&mut self, prior: Value) {
        self.prior = prior;
    }

    pub(crate) fn set_planned(&mut self, config: &Value, plan: &Value) {
        self.planned = Some([config.clone(), plan.clone()]);
    }

    pub(crate) fn planned(&self) -> Option<&[Value; 2]> {
        self.planned.as_ref()
    }

    /// Forgets the changes that a read has shown, so that the next one is compared.
    pub(crate) fn start_over(&mut self) {
        (self.is_checked, self.unconfigured) = (false, None);
        self.values.clear();
        self.contested.clear();
    }

    pub(crate) fn take_unchecked_prior(&mut self) -> Option<Value> {
        let was_checked = std::mem::replace(&mut self.is_checked, true);
        (!was_checked && !self.prior.is_null()).then(|| self.prior.clone())
    }

    pub(crate) fn prior(&self) -> &Value {
        &self.prior
    }

    pub(crate) fn set_newest(&mut self, object: &Value) {
        self.newest.clone_from(object);
    }

    pub(crate) fn newest(&self) -> &Value {
        &self.newest
    }

    pub(crate) fn mark_adoption(&mut self) {
        self.is_adoption = true;
    }

    pub(crate) fn is_adoption(&self) -> bool {
        self.is_adoption
    }

    pub(crate) fn mark_reported(&mut self) {
        self.is_reported = true;
    }

    pub(crate) fn is_reported(&self) -> bool {
        self.is_reported
    }

    pub(crate) fn record_late_read(&mut self, name: &'static str, value: Value) {
        self.late_reads.entry(name).or_insert(value);
    }

    pub(crate) fn late_reads(&self) -> &BTreeMap<&'static str, Value> {
        &self.late_reads
    }

    pub(crate) fn record_unconfigured(&mut self, theirs: Theirs) {
        self.contested.extend(theirs.names());
        self.unconfigured = Some(theirs);
    }

    /// The unconfigured values that have changed, which the requests keep.
    pub(crate) fn unconfigured(&self) -> Option<&Theirs> {
        self.unconfigured.as_ref()
    }

    /// Records the attributes in which `state`, from a read, differs from the prior state.
    pub(crate) fn record_contested(&mut self, names: Vec<&'static str>, state: &Value) {
        for name in names {
            self.contested.insert(name);
            self.values.insert(name, member(state, name).clone());
        }
    }

    /// The top-level attributes that a read before the update has found changed.
    pub(crate) fn contested(&self) -> &BTreeSet<&'static str> {
        &self.contested
    }

    /// An object with the attributes that [`Self::record_contested`] has recorded, and no others.
    pub(crate) fn contested_values(&self) -> Value {
        Value::object(self.values.clone())
    }
}
