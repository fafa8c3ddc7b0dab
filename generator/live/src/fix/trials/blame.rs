//! Decides which differences between two lifecycles count against mapping lines.
//!
//! Suppose that the update of `rank` was proven, and that a line is then added:
//!
//! | The update of `rank` is then | The line is for | Does it count against the line? |
//! | --- | --- | --- |
//! | Not tried | `motto` | No: a limit, a stuck object or a refused test value may be the cause |
//! | Not tried | `rank`, or the whole object | Yes |
//! | Failed, as its create had done for the same cause | `motto` | No: it may have passed by chance, as on a server that shuffles lists |
//! | Failed in any other way | Anything | Yes |

use super::{Line, Trial};
use crate::body;
use crate::outcome::{Cell, Failure, Key, Outcome, attribute_of};

/// Whether the check's result `with` the `lines` may be due to one of them. `without` is the outcome that lacks them.
pub(super) fn may_be_due_to<'l>(
    lines: impl IntoIterator<Item = &'l Line>,
    [with, without]: [&Outcome; 2],
    key: &Key,
) -> bool {
    let Some(path) = attribute_of(key) else {
        return true;
    };
    let has_other_explanation = match with.cells.get(key) {
        Some(Cell::NotTried(_)) => true,
        Some(Cell::Failed(failure)) => has_same_fault(without, path, failure),
        _ => false,
    };
    let concerns_argument = |line: &Line| {
        line.fix
            .attribute_path()
            .is_none_or(|line_path| body::is_related(line_path, path))
    };
    !has_other_explanation || lines.into_iter().any(concerns_argument)
}

/// Whether a check of the argument at `path` has found the same kind of wrong value in `outcome`.
fn has_same_fault(outcome: &Outcome, path: &str, failure: &Failure) -> bool {
    failure.cause.is_about_value()
        && outcome.failures().any(|((_, subject), known)| {
            subject == path && known.cause == failure.cause && known.attribute == failure.attribute
        })
}

impl Trial {
    /// The first check that `earlier` has proven, and that the lines since then may have lost.
    pub(super) fn loss<'e>(&self, earlier: &'e Self) -> Option<&'e Key> {
        let is_new = |line: &&Line| !earlier.has_line(&line.fix);
        let mut losses = self.outcome.losses(&earlier.outcome);
        let outcomes = [&self.outcome, &earlier.outcome];
        losses.find(|key| may_be_due_to(self.lines.iter().filter(is_new), outcomes, key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fix::derive::Fix;
    use crate::fix::trials::Kind;
    use crate::outcome::{Cause, Step};

    fn is_held_against(fix: Fix, path: &str, cell: Cell) -> bool {
        is_held_against_after(&Outcome::default(), fix, path, cell)
    }

    fn is_held_against_after(earlier: &Outcome, fix: Fix, path: &str, cell: Cell) -> bool {
        let mut outcome = Outcome::default();
        outcome.record(Step::Update, path, cell);
        let line = Line::new(fix, Kind::Proposed);
        may_be_due_to(
            [&line],
            [&outcome, earlier],
            &(Step::Update, path.to_owned()),
        )
    }

    #[test]
    fn a_wrong_value_that_an_argument_already_had_counts_only_against_its_own_lines() {
        let order = |path| Fix::attribute(path, "order", "ignore", "");
        let failed = |cause| Cell::Failed(Failure::new(cause, ""));
        let after = |earlier_cause, fix, path, cause| {
            let mut earlier = Outcome::default();
            earlier.record(Step::Create, "writers", failed(earlier_cause));
            is_held_against_after(&earlier, fix, path, failed(cause))
        };
        let (shuffled, rejected) = (Cause::ProviderWarning, Cause::Rejected);
        assert!(!after(shuffled, order("readers"), "writers", shuffled));
        assert!(after(shuffled, order("writers"), "writers", shuffled));
        assert!(after(shuffled, order("readers"), "owners", shuffled));
        assert!(after(
            shuffled,
            order("readers"),
            "writers",
            Cause::NotStored
        ));
        assert!(after(rejected, order("readers"), "writers", rejected));
    }

    #[test]
    fn an_untried_argument_counts_only_against_its_own_lines_and_those_of_the_resource() {
        let clear = || Fix::attribute("motto", "clear", "send_empty", "");
        let untried = || Cell::not_tried("the server rejects the sample");
        assert!(!is_held_against(clear(), "rank", untried()));
        assert!(is_held_against(clear(), "motto", untried()));
        assert!(is_held_against(clear(), "motto.text", untried()));
        let body = Fix::new(&["update", "body"], "full", "");
        assert!(is_held_against(body, "rank", untried()));
        let failed = Cell::Failed(Failure::new(Cause::Overwritten, "erased"));
        assert!(is_held_against(clear(), "rank", failed));
    }
}
