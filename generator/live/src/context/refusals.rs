//! Remembers the made-up samples that the server has refused for several types, so that later tests leave them out.

use crate::forecast::with_sampler;
use crate::outcome::{Outcome, Recorded, Step};
use crate::plan::TestPlan;
use crate::table::{Argument, Table};
use gen_model::model::Presence;
use std::collections::{BTreeMap, BTreeSet};

/// From this many types on, a cause counts as one of the whole API.
pub const SHARED_BY: usize = 3;

/// An argument's path, and its values or the type that it refers to.
type Sample = (String, String);

#[derive(Default)]
pub struct Refusals {
    /// The types that have refused each sample.
    refused: BTreeMap<Sample, BTreeSet<String>>,
    accepted: BTreeSet<Sample>,
}

impl Refusals {
    /// Takes the results of a finished test.
    pub fn note(&mut self, test_plan: &TestPlan, table: &Table, outcome: &Outcome) {
        for (path, argument) in &table.arguments {
            let Some(sample) = sample(test_plan, path) else {
                continue;
            };
            if outcome.is_proven(Step::Create, path) || outcome.is_proven(Step::Update, path) {
                self.accepted.insert(sample);
            } else if is_refused(argument) {
                let types = self.refused.entry(sample).or_default();
                types.insert(test_plan.type_name.clone());
            }
        }
    }

    /// The type's arguments that are not worth trying, each with the reason.
    pub fn spared(
        &self,
        test_plan: &TestPlan,
        recorded: Option<&Recorded>,
    ) -> BTreeMap<String, String> {
        let mut spared = BTreeMap::new();
        for (refused @ (path, _), types) in &self.refused {
            if types.len() >= SHARED_BY
                && !types.contains(&test_plan.type_name)
                && !self.accepted.contains(refused)
                && !recorded.is_some_and(|recorded| recorded.has_proof_of(path))
                && sample(test_plan, path).as_ref() == Some(refused)
            {
                let reason = format!(
                    "the server has rejected the test's value for at least {SHARED_BY} other resources; a run of this one alone tries it"
                );
                spared.insert(path.clone(), reason);
            }
        }
        spared
    }
}

/// `None` for a required argument, and for a value of the user's, which is always tried.
fn sample(test_plan: &TestPlan, path: &str) -> Option<Sample> {
    if test_plan.attribute(path)?.presence == Presence::Required
        || test_plan.is_overridden(path)
        || test_plan.rules.contains_key(path)
    {
        return None;
    }
    let values = match test_plan.references.get(path) {
        Some(reference) => reference.type_name.clone(),
        None => format!(
            "{:?}",
            with_sampler(test_plan, |sampler| sampler.probe(path))?.values
        ),
    };
    Some((path.to_owned(), values))
}

/// Whether every write of the sample was rejected, although the update works without it.
fn is_refused(argument: &Argument) -> bool {
    let mut writes = argument.writes().peekable();
    argument.control.is_none()
        && writes.peek().is_some()
        && writes.all(|write| {
            let status = write.rejection().map(|response| response.status);
            matches!(status, Some(400 | 404 | 409 | 422 | 500))
        })
}
