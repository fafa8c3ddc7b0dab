//! Judges one line by comparing the best trial with a trial that lacked the line.
//!
//! | Without `clear: send_empty` for `motto` | Effect |
//! | --- | --- |
//! | The removal of `motto` fails | `Helps` |
//! | The update of `motto` passes, although it fails with the line | `Harms` |
//! | The create fails, and other lines were left out too | `Unclear` |
//! | All results are the same, but the provider needs a second request (see `adaptations`) | `Helps` |
//! | All results are the same | `None` |

use super::describe::describe;
use super::line::{Need, is_check_of_argument, is_for_argument};
use super::{ResourceTest, blame};
use crate::fix::derive::Fix;
use crate::outcome::{Cell, Key, Outcome, attribute_of};

pub(super) enum Effect {
    Helps(Need),
    Harms,
    /// Another line that was left out with it may have had the effect.
    Unclear,
    None,
}

/// How a line was left out of a trial.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum LeftOut {
    /// Any difference is due to it.
    Alone,
    /// With lines of other arguments, so only the checks of its own argument count.
    InGroup,
}

impl ResourceTest<'_, '_> {
    /// Compares the best trial, which has `fix`, with the outcome `without` it.
    pub(super) fn effect(&self, fix: &Fix, without: &Outcome, left_out: LeftOut) -> Effect {
        let with = &self.best.outcome;
        let is_alone = left_out == LeftOut::Alone;
        let is_of_whole_object = |key: &Key| attribute_of(key).is_none();

        let judged_line = || self.best.lines.iter().filter(|line| line.fix == *fix);
        let mut losses = with
            .losses(without)
            .filter(|key| blame::may_be_due_to(judged_line(), [with, without], key));
        if losses.any(|key| is_alone || is_check_of_argument(fix, key)) {
            return Effect::Harms;
        }
        // Any line of the group may have broken a check of the whole object.
        if with.losses(without).any(is_of_whole_object) {
            return Effect::Unclear;
        }

        let mut gains = with.gains(without);
        // A check of the line's own argument is the best evidence, so those come first.
        gains.sort_by_key(|key| !is_check_of_argument(fix, key));
        let is_due_to_line = |key: &Key| is_alone || is_caused_by_lack(fix, without, key);
        if let Some(key) = gains.iter().find(|key| is_due_to_line(key)) {
            return Effect::Helps(Need::Shown(describe(without, key)));
        }
        let may_be_due_to_line =
            |key: &Key| is_check_of_argument(fix, key) || is_of_whole_object(key);
        if gains.iter().any(|key| may_be_due_to_line(key)) {
            return Effect::Unclear;
        }
        if self.ends_adaptation(fix, with, without) {
            return Effect::Helps(Need::Presumed);
        }
        Effect::None
    }
}

/// Whether only the lack of this line explains the check's result, as with a wrong value of the line's own argument. A
/// rejected request or an untried check does not count, because any line of the group may have caused it.
fn is_caused_by_lack(fix: &Fix, without: &Outcome, key: &Key) -> bool {
    if !is_check_of_argument(fix, key) {
        return false;
    }
    match &without.cells[key] {
        Cell::Failed(failure) | Cell::Limited(failure) => {
            is_for_argument(fix, &failure.attribute) && failure.cause.is_about_value()
        }
        Cell::NotApplicable(_) => true,
        Cell::Proven | Cell::NotTried(_) => false,
    }
}
