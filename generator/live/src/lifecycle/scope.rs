//! Selects the checks of one lifecycle.

use crate::outcome::FailedGroup;
use std::collections::BTreeSet;

/// How much of a lifecycle is run.
#[derive(Clone)]
pub enum Scope {
    Whole,
    /// All checks, before any experiment. An argument that makes its group fail is only noted as a suspect.
    Screening,
    /// All checks of the arguments that the screening has left undecided.
    Suspects(BTreeSet<String>),
    /// Only the create and the destroy.
    Existence,
    /// Stop when a cell fails that the earlier lifecycle has proven.
    UntilWorse,
    /// Only these arguments. Unless the set is empty, the lists and data sources are not tried.
    Arguments(BTreeSet<String>),
    /// No checks, but the search for the smallest failing part of each group.
    Conflicts(Vec<FailedGroup>),
}

impl Scope {
    pub fn of<'p>(paths: impl IntoIterator<Item = &'p str>) -> Self {
        Self::Arguments(paths.into_iter().map(str::to_owned).collect())
    }
}
