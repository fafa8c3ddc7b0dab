//! Judges one line by comparing the best trial with a trial that lacked the line.
//!
//! | Without `clear: send_empty` for `motto` | Effect |
//! | --- | --- |
//! | The removal of `motto` fails | `Helps` |
//! | The update of `motto` passes, and only then | `Harms` |
//! | The create fails, and other lines were left out too | `Unclear` |
//! | All results are the same | `None` |

use super::describe::describe;
use super::line::{Need, is_for_argument, is_own_check};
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
    pub(super) fn effect(&self, fix: &Fix, without: &Outcome, left_out: LeftOut) -> Effect {
        let (with, is_alone) = (&self.best.outcome, left_out == LeftOut::Alone);
        let is_of_object = |key: &Key| attribute_of(key).is_none();

        let line = || self.best.lines.iter().filter(|line| line.fix == *fix);
        let mut losses = with
            .losses(without)
            .filter(|key| blame::may_be_due_to(line(), with, key));
        if losses.any(|key| is_alone || is_own_check(fix, key)) {
            return Effect::Harms;
        }
        if with.losses(without).any(is_of_object) {
            return Effect::Unclear;
        }

        let mut gains = with.gains(without);
        gains.sort_by_key(|key| !is_own_check(fix, key));
        if let Some(key) = gains
            .iter()
            .find(|key| is_alone || is_caused_by_lack(fix, without, key))
        {
            return Effect::Helps(Need::Shown(describe(without, key)));
        }
        if gains
            .iter()
            .any(|key| is_own_check(fix, key) || is_of_object(key))
        {
            return Effect::Unclear;
        }
        if self.ends_adaptation(fix, with, without) {
            return Effect::Helps(Need::Presumed);
        }
        Effect::None
    }
}

/// Whether only the lack of this line explains the check's result. Any missing line may cause a rejection, and any
/// failure may leave a check untried.
fn is_caused_by_lack(fix: &Fix, without: &Outcome, key: &Key) -> bool {
    if !is_own_check(fix, key) {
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
