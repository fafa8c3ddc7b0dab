//! Looks for arguments that affect each other, in a few updates where the experiment takes two for each argument.
//!
//! A group sets `password` and `password_hash` together, which hides that one changes the other. So the screening also
//! applies *subsets* of the arguments, in which each is set at least once while any other is not. Four updates do that
//! for six arguments, and six for twenty. An argument that has been set alone is in none. If a subset shows *interplay*, the
//! experiment measures every argument.

use super::Lifecycle;
use super::samples::{Sample, Source};
use crate::body;
use crate::outcome::{Cause, Cell, Failure, Step};
use crate::plan::is_stated;
use serde_json::Value as Json;

impl Lifecycle<'_> {
    /// Ends with the smallest configuration. Returns whether a usable object is left.
    pub(super) async fn apply_subsets(&mut self) -> bool {
        let (base, mut paths) = (self.base.clone(), self.sampled_paths());
        paths.retain(|path| self.has_passed_update(path) && self.may_join_others(path));
        if paths.len() < 2 || !self.needs_subsets(&paths) {
            return self.restore_config(base, None).await;
        }
        paths.retain(|path| match self.is_screening {
            true => !self.changed_alone.contains(path),
            false => self.context.failed_subsets_of.borrow().contains(path),
        });
        let adaptations = self.outcome.adaptations.clone();
        let applied = std::mem::replace(&mut self.subject.config, base.clone());
        let mut samples = self.samples(&paths).await;
        self.subject.config = applied;
        samples.retain(|sample| sample.source != Source::Configured);
        let mut failure = None;
        for subset in subsets(samples.len()) {
            let previous = std::mem::replace(&mut self.subject.config, base.clone());
            let chosen = Vec::from_iter(
                subset
                    .iter()
                    .map(|at| self.with_other_value(&samples[*at], &previous)),
            );
            let result = self.update_from(previous.clone(), &chosen).await;
            match result.map_err(|error| self.with_evidence(error)) {
                // Some arguments are valid only together.
                Err(error)
                    if matches!(error.cause, Cause::Rejected | Cause::InvalidConfiguration) =>
                {
                    self.subject.config = previous
                }
                result => failure = result.err(),
            }
            if let Some(failure) = &failure {
                self.note_failed_subset(&paths, &chosen, failure);
            }
            if failure.is_some() || self.outcome.has_interplay || self.is_over() {
                break;
            }
        }
        let is_usable = self.restore_config(base, failure).await;
        // These updates mix removals with new values, so they do not show which argument an adaptation is for.
        self.outcome.adaptations = adaptations;
        is_usable
    }

    /// A later lifecycle with all checks repeats the subsets if they have failed, because no other step would.
    fn needs_subsets(&self, paths: &[String]) -> bool {
        match self.is_screening {
            true => !self.outcome.has_interplay && !paths.iter().all(|path| self.is_recorded(path)),
            false => {
                self.outcome.scope.is_none() && !self.context.failed_subsets_of.borrow().is_empty()
            }
        }
    }

    fn note_failed_subset(&mut self, all: &[String], chosen: &[Sample], failure: &Failure) {
        if self.is_screening {
            self.outcome.has_interplay = true;
            return self
                .context
                .failed_subsets_of
                .borrow_mut()
                .extend(all.iter().cloned());
        }
        let Some(first) = chosen.first().filter(|_| !self.is_over()) else {
            return;
        };
        let paths = Vec::from_iter(chosen.iter().map(|one| one.path.as_str())).join("`, `");
        let message = format!(
            "with `{paths}` and without the other optional arguments: {}",
            failure.message
        );
        let failure = Box::new(Failure {
            message,
            has_occasion: true,
            ..failure.clone()
        })
        .of(&first.path);
        let path = self.attribute_prefix(&failure.attribute).to_owned();
        self.outcome
            .joint_failures
            .push(((Step::Update, path), failure));
    }

    /// Whether a fresh record has the argument as proven.
    pub(super) fn is_recorded(&self, path: &str) -> bool {
        let recorded = self.context.recorded.get(&self.test_plan.type_name);
        recorded.is_some_and(|all| !all.is_stale && all.proven.contains_key(path))
    }

    pub(super) fn has_passed_update(&self, path: &str) -> bool {
        let mut cells = Step::CHECKS
            .iter()
            .filter_map(|step| self.outcome.cell(*step, path));
        self.outcome.is_proven(Step::Update, path)
            && !self.outcome.suspects.contains(path)
            && cells.all(|one| !matches!(one, Cell::Failed(_)))
    }

    /// The sample with its second value if the object has the first, so that the update sends it again.
    fn with_other_value(&self, sample: &Sample, previous: &Json) -> Sample {
        let is_set = *body::get(previous, &sample.path) == sample.value;
        match &sample.other {
            Some((value, _)) if is_set && self.outcome.is_proven(Step::Drift, &sample.path) => {
                Sample {
                    value: value.clone(),
                    ..sample.clone()
                }
            }
            _ => sample.clone(),
        }
    }

    /// Notes whether an update has given a new value to an argument that was not configured, before or after it.
    pub(super) fn note_interplay(&mut self, earlier: &Json, [before, after]: [&Json; 2]) {
        if !self.is_screening || before.is_null() {
            return;
        }
        let is_derived = |row: &String| {
            let is_configured = [earlier, &self.subject.config]
                .iter()
                .any(|config| !body::get(config, row).is_null());
            let is_declared = self
                .test_plan
                .attribute(row)
                .is_some_and(|one| is_stated(one, &["volatile"]));
            let [old, new] = [before, after].map(|read| self.decoded(read, row));
            !is_configured && !is_declared && !body::is_blank(&new) && !body::covers(&old, &new)
        };
        self.outcome.has_interplay |= self.rows().iter().any(is_derived);
    }
}

/// The fewest subsets of `0..count` in which each number is at least once without any other: each is in half of them,
/// and no two are in the same half.
fn subsets(count: usize) -> Vec<Vec<usize>> {
    let halves = |size: u32| (0..1u32 << size).filter(move |bits| bits.count_ones() == size / 2);
    let size = (2..u16::BITS)
        .find(|size| halves(*size).count() >= count)
        .unwrap_or(u16::BITS);
    let members = |subset: u32| {
        let numbers = halves(size).take(count).enumerate();
        numbers
            .filter(|(_, bits)| bits >> subset & 1 == 1)
            .map(|(number, _)| number)
            .collect()
    };
    (0..size)
        .map(members)
        .filter(|all: &Vec<usize>| !all.is_empty())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::subsets;

    #[test]
    fn each_argument_is_set_without_each_other() {
        for count in 2..80 {
            let all = subsets(count);
            for (set, unset) in (0..count).flat_map(|set| (0..count).map(move |unset| (set, unset)))
            {
                let is_apart = all
                    .iter()
                    .any(|one| one.contains(&set) && !one.contains(&unset));
                assert_eq!(is_apart, set != unset, "{count}: {set}, {unset}");
            }
        }
        assert_eq!([2, 6, 20].map(|count| subsets(count).len()), [2, 4, 6]);
    }
}
