//! Describes the result of a check, as the reason for keeping or dropping a line: "it fixed 2 checks, but the update check
//! of `rank` failed (rejected)". The text has no id or test value, so that it is the same in every run.

use crate::outcome::{Cell, Key, Outcome, attribute_of};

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

/// Adds to `loss`, the reason for dropping a line, how many checks were better with it, for a person to weigh.
pub(super) fn describe_loss(loss: String, with: &Outcome, without: &Outcome) -> String {
    match with.gains(without).len() {
        0 => loss,
        1 => format!("it fixed 1 check, but {loss}"),
        count => format!("it fixed {count} checks, but {loss}"),
    }
}
