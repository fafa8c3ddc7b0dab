//! Keeps the derived lines whose checks pass, and for which a lifecycle without them would show nothing new.
//!
//! If the experiment has seen that null is rejected and that 19 restores the width, `default: 19` is needed. So is a line
//! that the experiment calls for, and that a trial has already proven for another resource.

use super::{Need, ResourceTest};
use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::{Cell, Step, attribute_of};

impl ResourceTest<'_, '_> {
    pub(super) fn keep_evident_lines(&mut self) {
        let is_harmless = match &self.before_derived {
            Some(earlier) => self.best.loss(earlier).is_none(),
            None => self.are_lines_harmless(),
        };
        let is_sound = self.best.outcome.is_finished && !self.best.outcome.has_overwritten();
        if !is_harmless || !is_sound || !self.fixer.borrow().may_write() {
            return;
        }
        for line in self.best.lines.clone() {
            if line.need == Need::Unknown && self.is_evident(&line.fix) {
                self.set_need(&line.fix, Need::Presumed);
            }
        }
    }

    fn is_evident(&self, fix: &Fix) -> bool {
        let Some(path) = fix.attribute_path() else {
            return false;
        };
        // The lines of an object and of its members may make each other needless.
        if path.contains('.') || fix.forces_replacement() || !self.passes_all_checks(path) {
            return false;
        }
        let outcome = &self.best.outcome;
        // The provider clears a boolean with `false` by itself.
        let is_implied = fix.value_of("default").is_some_and(|value| *value == false);
        let is_shown_by_removal =
            fix.states_removal() && !is_implied && outcome.is_proven(Step::Remove, path);
        // The experiment has itself seen the property in a read, the rejected create, or the value that changes.
        let is_shown_by_read = fix.sets("read", "always") && outcome.is_proven(Step::Import, path);
        let is_shown_by_create = fix.value_of("required").is_some();
        let is_shown_by_update =
            fix.sets("default", "server") && fix.value_of("volatile").is_some();
        is_shown_by_removal
            || is_shown_by_update
            || is_shown_by_read
            || is_shown_by_create
            || self.fixer.borrow().has_accepted(fix)
    }

    fn passes_all_checks(&self, path: &str) -> bool {
        self.best.outcome.cells.iter().all(|(key, cell)| {
            let is_own = attribute_of(key).is_some_and(|own| body::is_related(own, path));
            !is_own || matches!(cell, Cell::Proven | Cell::NotApplicable(_))
        })
    }
}
