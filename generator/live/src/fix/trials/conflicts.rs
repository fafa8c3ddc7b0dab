//! Fails a resource whose writes change an object that it refers to, and finds the line that leaves the value to it.
//!
//! | The create of a trailer has changed | Line for the dock |
//! | --- | --- |
//! | `trailer_id`, which points back | `computed: true` |
//! | `occupied`, or any other argument | `default: server` |
//!
//! The line takes an ability from the users of the other type, so it is never written. If two types list each other,
//! the report has the same line for both.

use super::ResourceTest;
use crate::draft::Addition;
use crate::fix::derive::Fix;
use crate::outcome::{Cell, Conflict, Key, Outcome};
use std::collections::{BTreeMap, BTreeSet};

impl ResourceTest<'_, '_> {
    /// Reports each changed argument once, for the first write that has changed it.
    pub(super) fn report_conflicts(
        &self,
        outcome: &mut Outcome,
        remedies: &mut BTreeMap<Key, Vec<Addition>>,
    ) {
        let mut reported = BTreeSet::new();
        for conflict in self.conflicts.take() {
            if reported.insert((conflict.type_name.clone(), conflict.argument.clone())) {
                let lines = self.lines_against(&conflict);
                if !lines.is_empty() {
                    remedies
                        .entry(conflict.key.clone())
                        .or_default()
                        .extend(lines);
                }
                let (step, path) = conflict.key;
                outcome.record(step, &path, Cell::Failed(conflict.failure));
            }
        }
    }

    fn lines_against(&self, conflict: &Conflict) -> Vec<Addition> {
        let Some((path, points_back)) = &conflict.argument else {
            return Vec::new();
        };
        let mut ceded = self.context.ceded_links.borrow_mut();
        // If the other type is to set the link, a line against that would leave it to nobody.
        if let Some(lines) = ceded
            .get(&(self.type_name.to_owned(), conflict.key.1.clone()))
            .filter(|_| *points_back)
        {
            return lines.clone();
        }
        let evidence = format!("leaves the value to `{}`", self.type_name);
        let fix = match points_back {
            true => Fix::attribute(path, "computed", true, &evidence),
            false => Fix::attribute(path, "default", "server", &evidence),
        };
        let lines = self.fixer.borrow().additions_for(&conflict.type_name, &fix);
        if *points_back {
            ceded.insert((conflict.type_name.clone(), path.clone()), lines.clone());
        }
        lines
    }
}
