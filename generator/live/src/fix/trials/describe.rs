//! Describes the result of a check, as the reason for keeping or dropping a line: "`default: server` ends the failure, but
//! would hide changes made elsewhere". The text has no id or test value, so that it is the same in every run.

use crate::fix::derive::Fix;
use crate::outcome::{Cell, Key, Outcome, Step, attribute_of};

pub(super) fn describe(outcome: &Outcome, key: &Key) -> String {
    let step = outcome.reported_step(key);
    let check = match attribute_of(key) {
        Some(path) => format!("the {step} check of `{path}`"),
        None => format!("the {step} check"),
    };
    match outcome.cells.get(key) {
        Some(Cell::Failed(failure)) => format!("{check} failed ({})", failure.cause),
        Some(Cell::NotApplicable(reason)) => format!("{check} did not apply: {reason}"),
        _ => format!("{check} was not proven"),
    }
}

/// Why `fix` is dropped, with which the check `lost` is not proven. If it has ended a failure, a person can weigh the two.
pub(super) fn describe_loss(fix: &Fix, lost: &Key, with: &Outcome, without: &Outcome) -> String {
    if with.gains(without).is_empty() {
        return describe(with, lost);
    }
    let price =
        consequence(fix, lost, with).unwrap_or_else(|| format!("then {}", describe(with, lost)));
    format!("{} ends the failure, but {price}", short_line(fix))
}

/// What users lose with a check that has not failed, but that the line has ruled out.
fn consequence(fix: &Fix, lost: &Key, outcome: &Outcome) -> Option<String> {
    let ((step, _), path) = (lost, attribute_of(lost)?);
    if outcome.has_failed(*step, path) {
        return None;
    }
    let is_own = fix.attribute_path() == Some(path);
    match step {
        Step::Drift if is_own => Some("would hide changes made elsewhere".to_owned()),
        Step::Drift => Some(format!("would hide changes of `{path}` made elsewhere")),
        Step::Remove => Some(format!("would leave a removed `{path}` on the server")),
        Step::Import => Some(format!("an import would not read `{path}`")),
        _ => None,
    }
}

/// As `default: server`, or "the line" if it has no such short form.
fn short_line(fix: &Fix) -> String {
    if let [(keys, value)] = &fix.entries[..]
        && let Some(key) = keys.last()
        && let Some(text) = crate::body::text(value).filter(|text| !text.is_empty())
    {
        return format!("`{key}: {text}`");
    }
    "the line".to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outcome::{Cause, Failure};

    #[test]
    fn a_dropped_line_is_described_by_what_users_would_lose() {
        let (mut with, mut without) = (Outcome::default(), Outcome::default());
        let failure = Failure::new(Cause::UnexpectedPlan, "");
        without.record(Step::Import, "note", Cell::Failed(failure));
        with.record(Step::Import, "note", Cell::Proven);
        let fix = Fix::attribute("note", "default", "server", "");
        assert_eq!(
            describe_loss(&fix, &(Step::Drift, "note".to_owned()), &with, &without),
            "`default: server` ends the failure, but would hide changes made elsewhere"
        );
    }
}
