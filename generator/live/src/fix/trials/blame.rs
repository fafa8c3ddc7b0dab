//! Decides which differences between two lifecycles count against mapping lines.
//!
//! Suppose that the update of `rank` was proven, and that a line is then added:
//!
//! | The update of `rank` is then | The line is for | Does it count against the line? |
//! | --- | --- | --- |
//! | Not tried | `motto` | No: a limit, a stuck object or a refused test value may be the cause |
//! | Not tried | `rank`, or the whole object | Yes |
//! | Failed | Anything | Yes |

use super::{Line, Trial};
use crate::body;
use crate::outcome::{Cell, Key, Outcome, attribute_of};

/// Whether the result that `outcome` has for the check may be due to one of `lines`.
pub(super) fn may_be_due_to<'l>(
    lines: impl IntoIterator<Item = &'l Line>,
    outcome: &Outcome,
    key: &Key,
) -> bool {
    let (Some(Cell::NotTried(_)), Some(path)) = (outcome.cells.get(key), attribute_of(key)) else {
        return true;
    };
    lines.into_iter().any(|line| {
        line.fix
            .attribute_path()
            .is_none_or(|line_path| body::is_related(line_path, path))
    })
}

impl Trial {
    /// The first check that `earlier` has proven, and that the lines since then may have lost.
    pub(super) fn loss<'e>(&self, earlier: &'e Self) -> Option<&'e Key> {
        let is_new = |line: &&Line| !earlier.has_line(&line.fix);
        let mut losses = self.outcome.losses(&earlier.outcome);
        losses.find(|key| may_be_due_to(self.lines.iter().filter(is_new), &self.outcome, key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fix::derive::Fix;
    use crate::fix::trials::Kind;
    use crate::outcome::{Cause, Failure, Step};

    fn is_held_against(fix: Fix, path: &str, cell: Cell) -> bool {
        let mut outcome = Outcome::default();
        outcome.record(Step::Update, path, cell);
        let line = Line::new(fix, Kind::Proposed);
        may_be_due_to([&line], &outcome, &(Step::Update, path.to_owned()))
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
