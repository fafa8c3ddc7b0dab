//! Proposes fixes for a check that is not proven, from the values in its requests and responses. Nothing here sends a
//! request: each fix gets a trial before it is kept.
//!
//! | What has happened? | Module | Example of a fix |
//! | --- | --- | --- |
//! | The server has rejected a write | `rejections` | `update.body: full` |
//! | An argument that is not configured has a value | `unconfigured` | `default: server` |
//! | The provider does not read a value | `reads` | `read: always` |
//! | An update or delete is missing | `operations` | `update: PUT /pets/{id}` |
//! | The provider's diagnostic suggests a line | `advice` | That line |

mod advice;
mod operations;
mod reads;
mod rejections;
mod unconfigured;

pub use operations::lacks_delete;

use crate::body;
use crate::fix::derive::{self, Fix};
use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step};
use crate::plan::TestPlan;
use crate::table::Table;
use advice::{fix_from_advice, observation};
use gen_lower::report::Analysis;
use gen_search::Family;
use serde_json::Value as Json;

/// The depth at which `plan::arguments` leaves out the members of nested objects.
const TOP_LEVEL: usize = 0;

/// What the proposals for one resource are made from.
pub struct Proposals<'a> {
    pub test_plan: &'a TestPlan,
    pub analysis: &'a Analysis,
    /// The experiment's observations.
    pub table: &'a Table,
    /// The results of the best trial.
    pub outcome: &'a Outcome,
    /// The documented operations that the run may try for the resource.
    pub family: Option<Family>,
}

impl Proposals<'_> {
    /// The lines for one check, the likeliest first.
    pub fn of(&self, (step, path): &Key, cell: &Cell) -> Vec<Fix> {
        match (cell, step) {
            // No line can read a value that no response has. `place` would be where a raw read has it.
            (Cell::Limited(failure), _)
                if failure.place.is_none() && self.outcome.unreturned.contains(path) =>
            {
                Vec::new()
            }
            (Cell::Failed(failure) | Cell::Limited(failure), _) => {
                self.for_failure(*step, path, failure)
            }
            // These checks may not apply only because the model lacks an operation.
            (Cell::NotApplicable(_), Step::Update) => self.unused_updates(path),
            (Cell::NotApplicable(_), Step::Destroy) => self.unused_deletes(),
            // The provider may not read an argument that responses do have.
            (Cell::NotTried(_), Step::Import) => self.unread_property(path),
            _ => Vec::new(),
        }
    }

    fn for_failure(&self, step: Step, path: &str, failure: &Failure) -> Vec<Fix> {
        // The read returns this value with a query. The provider's own advice would be to stop reading it.
        if self.table.selection.paths.contains(path) {
            // With a query, the test would no longer recognise a singleton.
            if self.test_plan.is_singleton() {
                return Vec::new();
            }
            return Vec::from_iter(derive::selection(self.table, self.analysis, self.test_plan));
        }
        if let Some(fix) = self.without_way_back(step, path, failure) {
            return vec![fix];
        }
        let is_rejected = failure.cause == Cause::Rejected;
        let mut fixes = Vec::new();
        // The response has the value, but not where the provider reads it.
        if let Some(keys) = &failure.place {
            fixes.extend(derive::envelopes::by_name(keys, &self.table.token));
            fixes.extend(self.unread_element(path, keys));
            fixes.extend(derive::relocations(
                self.table,
                self.analysis,
                self.test_plan,
                path,
                keys,
            ));
        }
        if is_rejected && matches!(step, Step::Update | Step::Remove | Step::Drift) {
            fixes.extend(self.named_by_error(path, failure));
        }
        if is_rejected && step == Step::Create && path.is_empty() {
            fixes.extend(self.demanded_by_create(failure));
        }
        fixes.extend(self.for_step(step, path, failure));
        if matches!(step, Step::Create | Step::Update) {
            fixes.extend(self.derived_by_server(path, failure));
        }
        let evidence = observation(step, failure);
        for entry in &failure.advice {
            let fix = fix_from_advice(entry, &evidence);
            fixes.push(derive::with_full_find(fix, self.table, self.test_plan));
        }
        // These lines give up the update of another argument, so they come last.
        if is_rejected && step == Step::Update {
            fixes.extend(self.without_offender(path, failure));
        }
        fixes
    }

    /// The fixes for the typical failure of each step.
    fn for_step(&self, step: Step, path: &str, failure: &Failure) -> Vec<Fix> {
        let is_unconfigured = body::get(&failure.config, path).is_null();
        match step {
            Step::Plan | Step::Import | Step::Remove if is_unconfigured => {
                self.removals(step, path, failure)
            }
            Step::Update if failure.cause == Cause::Overwritten => update_body_fixes().collect(),
            Step::DataSource | Step::List if failure.cause == Cause::NotRead => {
                Vec::from_iter(self.undocumented_in(path))
            }
            Step::Destroy | Step::Disappears if let Some(reads) = &failure.reads => {
                derive::gone::of_destroy(self.table, self.test_plan, reads)
            }
            _ => Vec::new(),
        }
    }

    /// The value that every new object has, unless that may be a reference or a time.
    fn initial_value(&self, path: &str) -> Option<Json> {
        derive::setting(self.table, self.analysis, self.test_plan, path)
    }
}

/// The two larger bodies for an update, the smaller first.
fn update_body_fixes() -> impl Iterator<Item = Fix> {
    let bodies = [
        ("full", "all arguments"),
        ("echo", "the whole object as it was read"),
    ];
    bodies.into_iter().map(|(body, what)| {
        Fix::new(
            &["update", "body"],
            body,
            &format!("a smaller update failed, and one with {what} worked"),
        )
    })
}
