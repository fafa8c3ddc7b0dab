//! A fix while it is on trial: whether `--fix` may write it, and what shows that it is needed.
//!
//! `clear: send_empty` for `motto` starts as [`Need::Unknown`]. Once a trial without it has failed, it is
//! [`Need::Shown`], with the text "the remove check of `motto` failed (not-removed)".

use crate::body;
use crate::fix::derive::Fix;
use crate::outcome::{Key, Step, attribute_of};

#[derive(Clone)]
pub(super) struct Line {
    pub fix: Fix,
    pub kind: Kind,
    pub need: Need,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    /// It is written if a trial shows that it helps.
    Proposed,
    /// It may do harm that no test shows, so the user decides.
    Advice,
    /// Raw requests have proven it, so it needs no trial.
    Observed,
}

/// What shows that the provider needs a line.
#[derive(Clone, PartialEq)]
pub(super) enum Need {
    /// No trial has run without it yet.
    Unknown,
    /// It stays although no check has failed without it, for example because it saves a retry.
    Presumed,
    /// Describes the check that was worse without it.
    Shown(String),
}

impl Line {
    pub fn new(fix: Fix, kind: Kind) -> Self {
        let need = match kind {
            Kind::Observed => Need::Presumed,
            Kind::Proposed | Kind::Advice => Need::Unknown,
        };
        Self { fix, kind, need }
    }

    /// The fix as a suggestion, with the failure that occurred without it added to the evidence.
    pub fn suggestion(&self) -> Fix {
        let mut fix = self.fix.clone();
        if let Need::Shown(failure) = &self.need {
            fix.evidence += &format!("; without it, {failure}");
        }
        fix
    }

    /// Whether it is an `optional` that this run has added, because a raw create has worked without the argument.
    pub fn makes_optional(&self) -> bool {
        let mut keys = self.fix.entries.iter().filter_map(|(keys, _)| keys.last());
        self.kind == Kind::Observed && keys.any(|key| key == "optional")
    }

    /// Whether a new fix takes its place. An `optional` stays beside a later `default` or `clear` of its argument,
    /// which would be required again without it.
    pub fn is_replaced_by(&self, fix: &Fix) -> bool {
        !self.makes_optional() && self.fix.overlaps(fix)
    }
}

pub(super) fn fixes(lines: &[Line]) -> Vec<Fix> {
    lines.iter().map(|line| line.fix.clone()).collect()
}

/// Adds the line in place of those for the same keys. It may make the others of its argument needless, so their need
/// must be shown again.
pub(super) fn add_line(lines: &mut Vec<Line>, line: Line) {
    lines.retain(|existing| !existing.is_replaced_by(&line.fix));
    if let Some(path) = line.fix.attribute_path() {
        for existing in lines.iter_mut() {
            if existing.fix.attribute_path() == Some(path) && existing.kind != Kind::Observed {
                existing.need = Need::Unknown;
            }
        }
    }
    lines.push(line);
}

/// Whether the fix is for the argument at `path`, an object around it, or an attribute inside it.
pub(super) fn is_for_argument(fix: &Fix, path: &str) -> bool {
    fix.attribute_path()
        .is_some_and(|fix_path| body::is_related(fix_path, path))
}

/// Whether the fix and the check are for related arguments.
pub(super) fn is_check_of_argument(fix: &Fix, key: &Key) -> bool {
    attribute_of(key).is_some_and(|path| is_for_argument(fix, path))
}

/// Whether the fix may change the result of the check. The report lists a line under the checks that it is about.
pub(super) fn is_about(fix: &Fix, key: &Key) -> bool {
    let (step, _) = key;
    // `None` stands for the whole object.
    match (fix.attribute_path(), attribute_of(key)) {
        (Some(fix_path), Some(check_path)) => body::is_related(fix_path, check_path),
        // One wrong argument can fail these steps for the whole object.
        (Some(_), None) => matches!(step, Step::Create | Step::Plan | Step::Import),
        // `update.body` affects every argument, but `id` or `delete` affects none.
        (None, Some(_)) => {
            let only_finds_or_deletes_object = fix.is_about_finding();
            !only_finds_or_deletes_object
        }
        (None, None) => true,
    }
}
