//! Remembers the made-up samples that the server has refused for several types, so that later tests leave them out,
//! and the faults for which several types have found no mapping line, so that later tests do not search again.
//! Also the references that have done no harm in several types, whose targets later tests read less often.

use crate::outcome::{Outcome, Recorded, Step, Symptom};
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
    /// The types whose writes have left the target of each reference alone, by its key in a fixture.
    harmless: BTreeMap<String, BTreeSet<String>>,
    /// The types in which each symptom of an argument has outlasted the search.
    unfixed: BTreeMap<(String, Symptom), BTreeSet<String>>,
}

impl Refusals {
    /// Takes the results of a finished test.
    pub fn note(&mut self, test_plan: &TestPlan, table: &Table, outcome: &Outcome) {
        let mut paths = BTreeSet::from_iter(test_plan.rows());
        paths.extend(table.arguments.keys().cloned());
        for path in &paths {
            let Some(sample) = sample(test_plan, path) else {
                continue;
            };
            if outcome.is_proven(Step::Create, path) || outcome.is_proven(Step::Update, path) {
                self.accepted.insert(sample);
            } else if table.arguments.get(path).is_some_and(is_refused) {
                let types = self.refused.entry(sample).or_default();
                types.insert(test_plan.type_name.clone());
            }
        }
    }

    /// Takes the symptoms that remain after a search for mapping lines.
    pub fn note_unfixed(&mut self, type_name: &str, symptoms: Vec<(String, Symptom)>) {
        for symptom in symptoms {
            self.unfixed
                .entry(symptom)
                .or_default()
                .insert(type_name.to_owned());
        }
    }

    pub fn note_harmless(&mut self, slot: &str, type_name: &str) {
        self.harmless
            .entry(slot.to_owned())
            .or_default()
            .insert(type_name.to_owned());
    }

    pub fn is_harmless(&self, slot: &str) -> bool {
        self.harmless
            .get(slot)
            .is_some_and(|types| types.len() >= SHARED_BY)
    }

    /// Whether enough other types have searched in vain for a line against this symptom of the argument.
    pub fn is_settled(&self, type_name: &str, symptom: &(String, Symptom)) -> bool {
        self.unfixed
            .get(symptom)
            .is_some_and(|types| types.len() >= SHARED_BY && !types.contains(type_name))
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
            test_plan
                .with_sampler(|sampler| sampler.probe(path))?
                .values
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
