//! Keeps some derived lines without the usual trial that leaves them out, because the experiment has already shown their
//! need. This saves lifecycles under `--fix`. All checks of the line's argument must pass with it.
//!
//! | Line | What has shown its need |
//! | --- | --- |
//! | `default: 19`, or a `clear` | Null was rejected, and 19 restored the initial value |
//! | `read: always` | A raw read had the property |
//! | `required` | A create without the argument was rejected |
//! | `default: server` with `volatile` | The value changed when another argument was written |
//! | Any other | The experiment calls for it, and this run has written the same line for another resource |

use super::{Need, ResourceTest};
use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::{Cell, Step, attribute_of};

impl ResourceTest<'_, '_> {
    /// Marks the evident lines as needed, so that `prune` skips them.
    pub(super) fn keep_evident_lines(&mut self) {
        let is_harmless = match self.without_derived.trial() {
            Some(without) => self.best.loss(without).is_none(),
            None => self.are_lines_harmless(),
        };
        // If one update has erased another argument, an argument's own checks do not show all that its line does.
        let are_checks_reliable =
            self.best.outcome.is_finished && !self.best.outcome.has_overwritten();
        if !is_harmless || !are_checks_reliable || !self.fixer.borrow().may_write() {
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
        let is_nested = path.contains('.');
        if is_nested || fix.forces_replacement() || !self.passes_all_checks(path) {
            return false;
        }
        let outcome = &self.best.outcome;
        // The provider clears a boolean with `false` by itself.
        let is_implied = fix.value_of("default").is_some_and(|value| *value == false);
        let is_shown_by_removal =
            fix.states_removal() && !is_implied && outcome.is_proven(Step::Remove, path);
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
            let is_of_argument =
                attribute_of(key).is_some_and(|checked| body::is_related(checked, path));
            !is_of_argument || matches!(cell, Cell::Proven | Cell::NotApplicable(_))
        })
    }
}
