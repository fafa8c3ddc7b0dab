//! Compares the server's true values before and after an apply with what its plan showed. It knows no request.

use super::paths::{MAIN, Values, argument, last_name};
use super::run::Step;
use super::server::Trouble;
use super::shape::Feature;
use super::shape::{MASK, Role, Secrets, Shape, is_duration, is_secret};
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::values::SECRET;
use crate::random::sweep::whole::terraform::{Outcome, UNKNOWN};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use std::collections::BTreeSet;

pub struct Judge<'a> {
    pub shape: &'a Shape,
    pub step: &'a Step,
    pub outcome: &'a Outcome,
    pub configured: Values,
    /// The paths that this or an earlier configuration has had.
    pub ever_configured: &'a BTreeSet<String>,
    /// The two sides of the plan.
    pub prior: Values,
    pub planned: Values,
    /// What the server had right before the apply, and what it has now.
    pub before: Values,
    pub after: Values,
}

impl Judge<'_> {
    pub fn check(&self) -> Result<(), Fault> {
        let text = self.outcome.text();
        // Three bytes have the same Base64 whatever follows them.
        let is_shown = text.contains(&BASE64_STANDARD.encode(&SECRET[..3]));
        require(!is_shown, Kind::SecretShown, || text)?;
        let sides = [&self.before, &self.after, &self.configured];
        let mut paths = BTreeSet::from_iter(sides.into_iter().flat_map(Values::paths));
        paths.retain(|path| last_name(path) != "revision");
        paths
            .into_iter()
            .try_for_each(|path| self.check_value(path))
    }

    fn check_value(&self, path: &str) -> Result<(), Fault> {
        let after = self.after.get(path);
        let is_mask = after == MASK || *after == BASE64_STANDARD.encode(MASK);
        self.require(!is_mask, Kind::MaskStored, path)?;
        if self.prior.has_holder_of(path) && !self.planned.has_holder_of(path) {
            let is_done = after.is_null() || !self.outcome.is_success();
            self.require(is_done, Kind::RemovedValueStays, path)
        } else if self.is_in_new_object(path) && !self.configured.has(path) {
            Ok(())
        } else if self.is_planned_change(path) {
            self.check_change(path)
        } else {
            self.check_left_alone(path)
        }
    }

    fn is_replaced(&self, path: &str) -> bool {
        self.step.replaces && path.starts_with(MAIN) && self.shape.role != Role::Singleton
    }

    fn is_in_new_object(&self, path: &str) -> bool {
        let is_added = self.planned.has_holder_of(path) && !self.before.has_holder_of(path);
        is_added || self.is_replaced(path)
    }

    /// A plan has no say in a setting or a duration that was never configured.
    fn is_planned_change(&self, path: &str) -> bool {
        let planned = self.planned.get(path);
        let is_left_to_server =
            self.shape.role == Role::Singleton || is_duration(path) || planned == UNKNOWN;
        if is_left_to_server && !self.ever_configured.contains(path) {
            return false;
        }
        self.prior.get(path) != planned || self.is_replaced(path)
    }

    fn check_change(&self, path: &str) -> Result<(), Fault> {
        let shape = self.shape;
        let (planned, after) = (self.planned.get(path), self.after.get(path));
        let is_unchanged = after == self.before.get(path);
        let is_stored = if planned == UNKNOWN {
            let is_cleared = after.is_null() || *after == shape.default_duration();
            is_unchanged || is_cleared && !self.configured.has(path)
        } else if self.configured.has(path) {
            *after == shape.encoded(path, planned)
        } else {
            shape.reads_as(path, after, planned)
        };
        let is_told = is_unchanged && !self.outcome.is_success();
        self.require(is_stored || is_told, Kind::ChangeNotStored, path)
    }

    fn check_left_alone(&self, path: &str) -> Result<(), Fault> {
        if self.before.get(path) == self.after.get(path) {
            return Ok(());
        }
        let silent = if self.is_as_configured(path) {
            Kind::ForeignValueOverwritten
        } else if self.configured.has(path) {
            Kind::UnchangedValueLost
        } else {
            Kind::UnconfiguredValueChanged
        };
        self.require(self.is_unknowable(path), silent, path)
    }

    /// Whether no read before the write has shown the value that it has lost.
    fn is_unknowable(&self, path: &str) -> bool {
        let is_stale = matches!(self.step.trouble, Some(Trouble::Stale(_)));
        // The first update is what shows that a `PATCH` resets this list, and an error must say so.
        let is_first_reset = self.shape.has(Feature::ResetsFilters) && last_name(path) == "filters";
        // A repair sends the slots back, and nothing shows that someone has given one of Terraform's a secret.
        let is_never_read = self.shape.has(Feature::ResetsFilters)
            && self.shape.secrets == Secrets::Omitted
            && is_secret(path)
            && !self.configured.has(path)
            && self.prior.has_holder_of(path);
        is_never_read
            || (is_stale && !self.configured.has(path) || is_first_reset) && self.is_named(path)
    }

    fn is_as_configured(&self, path: &str) -> bool {
        let configured = self.configured.get(path);
        let is_planned = !configured.is_null() && configured == self.planned.get(path);
        is_planned && *self.after.get(path) == self.shape.encoded(path, configured)
    }

    fn is_hidden(&self, path: &str) -> bool {
        is_secret(path) && self.shape.secrets != Secrets::Returned
    }

    /// A secret needs its own name, unless its whole element has come or gone.
    fn is_named(&self, path: &str) -> bool {
        let has_stayed = self.before.has_holder_of(path) && self.after.has_holder_of(path);
        let needs_own_name = self.is_hidden(path) && has_stayed;
        let is_named = self.outcome.names(last_name(path))
            || !needs_own_name && self.outcome.names(argument(path));
        is_named && !self.outcome.is_success()
    }

    fn require(&self, holds: bool, kind: Kind, path: &str) -> Result<(), Fault> {
        require(holds, kind, || {
            let sides = [&self.before, &self.after, &self.prior, &self.planned];
            let [before, after, prior, planned] = sides.map(|values| values.get(path));
            format!("{path} was {before} and is {after}; the plan showed {prior} -> {planned}")
        })
    }
}
