//! Compares two lifecycles of the live test, with and without a mapping line, to decide whether the line helps. A
//! *cell* is the result of one check of one argument.

use super::{Cause, Cell, Key, Outcome, Step, attribute_of};
use crate::body;

impl Outcome {
    /// The cells of `other` that are better here.
    pub fn gains<'o>(&self, other: &'o Self) -> Vec<&'o Key> {
        let is_gain = |key: &Key, old: &Cell| match (old, self.cells.get(key)) {
            (Cell::Proven, _) | (_, Some(Cell::Failed(_))) => false,
            // A server that shuffles a list keeps its order by chance. Only a line that accepts any order helps.
            (Cell::Failed(failure), Some(Cell::Proven)) if failure.cause == Cause::Reordered => {
                !self.ordered_lists.contains(&key.1)
            }
            (_, Some(Cell::Proven)) => true,

            (Cell::Failed(_) | Cell::Limited(_), Some(Cell::NotApplicable(_))) => true,
            // Not reading such a value is the best that a provider can do.
            (Cell::Failed(failure), Some(Cell::Limited(_))) if failure.is_unsafe_to_read => true,
            // An apply that failed now leaves the value to the server.
            (Cell::Failed(failure), Some(Cell::Limited(_))) => {
                key.0 == Step::Remove && failure.cause == Cause::Rejected
            }
            // A removal that was rejected is now accepted, which is all that a value without a read can show.
            (Cell::Failed(failure), Some(Cell::NotTried(_))) if key.0 == Step::Remove => {
                failure.cause == Cause::Rejected && self.unreturned.contains(&key.1)
            }
            // The attribute is no longer an argument.
            (Cell::Failed(_), None) if attribute_of(key).is_some() => {
                self.is_finished && self.is_proven(Step::Create, "")
            }
            // An import also fails for arguments that are not configured, and those may have no sample.
            (Cell::Failed(failure), Some(Cell::NotTried(_))) if key.0 == Step::Import => {
                body::get(&failure.config, &key.1).is_null() && self.is_proven(Step::Import, "")
            }
            _ => false,
        };
        let all = other.cells.iter();
        all.filter(|(key, old)| self.includes(key) && other.includes(key) && is_gain(key, old))
            .map(|(key, _)| key)
            .collect()
    }

    /// The first of [`Self::losses`].
    pub fn loss<'o>(&self, other: &'o Self) -> Option<&'o Key> {
        self.losses(other).next()
    }

    /// The cells that only `other` has proven, and the replacements that have become failed updates.
    pub fn losses<'o>(&self, other: &'o Self) -> impl Iterator<Item = &'o Key> {
        let is_loss = |key: &Key, old: &Cell| match (old, self.cells.get(key)) {
            // An attribute has a `Plan` cell only if the plan changes it.
            (Cell::Proven, _) if *key == (Step::Plan, String::new()) && self.plans_change() => {
                !other.plans_change()
            }
            // The value was only part of another, which may have been chance.
            (Cell::Proven, Some(Cell::NotTried(_) | Cell::Limited(_)))
                if other.unreturned.contains(&key.1)
                    && !other.is_proven(Step::Import, &key.1)
                    && !other.has_failed(Step::Import, &key.1)
                    && self.is_finished =>
            {
                false
            }
            // A removal or import that only leaves the server's value is no loss if another check of the argument is
            // repaired.
            (Cell::Proven, Some(new)) if is_limit(key.0, new) => !self.repairs(other, &key.1),
            // A data source can lack a value of its resource only once the resource reads that value.
            (Cell::Proven, Some(Cell::Failed(failure)))
                if matches!(key.0, Step::DataSource | Step::List)
                    && failure.cause == Cause::NotRead =>
            {
                let is_read = |outcome: &Self| outcome.is_proven(Step::Import, &failure.attribute);
                is_read(other) || !is_read(self)
            }
            // No line makes a server reorder a list. It can only make the provider read the list.
            (Cell::Proven, Some(Cell::Failed(failure))) if failure.cause == Cause::Reordered => {
                false
            }
            // The first write of a singleton repeats the values of its import, and a line may make an empty one null.
            (Cell::Proven, Some(Cell::NotApplicable(_))) if key.0 == Step::Create => {
                !self.is_singleton
            }
            (Cell::Proven, Some(new)) => !matches!(new, Cell::Proven),
            (Cell::NotApplicable(_), Some(Cell::Failed(_))) => key.0 == Step::Update,
            _ => false,
        };
        let all = other.cells.iter();
        all.filter(move |(key, old)| self.includes(key) && other.includes(key) && is_loss(key, old))
            .map(|(key, _)| key)
    }

    /// Whether it proves a check that has failed in `other`, of this argument or because the server derives it.
    fn repairs(&self, other: &Self, path: &str) -> bool {
        other.failures().any(|((step, subject), failure)| {
            let is_own = subject == path || *step == Step::Update && failure.attribute == path;
            is_own && Step::CHECKS.contains(step) && self.is_proven(*step, subject)
        })
    }

    fn plans_change(&self) -> bool {
        self.failures().any(|((step, _), _)| *step == Step::Plan)
    }

    /// This outcome, with the cells that `later` has checked again replaced.
    pub fn updated_by(&self, later: Self) -> Self {
        if later.scope.is_none() {
            return later;
        }
        let mut outcome = self.clone();
        outcome.cells.retain(|key, _| !later.includes(key));
        let cells = later.cells.iter().filter(|(key, _)| later.includes(key));
        outcome
            .cells
            .extend(cells.map(|(key, cell)| (key.clone(), cell.clone())));
        outcome.update_adaptations(&later);
        let is_kept = |path: &String| !later.includes(&(Step::Update, path.clone()));
        outcome.ordered_lists.retain(is_kept);
        outcome.ordered_lists.extend(later.ordered_lists);
        outcome.clearings.extend(later.clearings);
        for (name, updates) in later.output_updates {
            outcome
                .output_updates
                .entry(name)
                .or_default()
                .extend(updates);
        }
        outcome
    }

    /// This screening, with the results of a `later` lifecycle for its suspects.
    pub fn completed_by(&self, later: Self) -> Self {
        let mut outcome = self.updated_by(later.clone());
        outcome
            .unreturned
            .retain(|path| !later.includes(&(Step::Update, path.clone())));
        for (key, failure) in later.failures().filter(|(key, _)| !later.includes(key)) {
            outcome.record(key.0, &key.1, Cell::Failed(failure.clone().into()));
        }
        outcome.keep_proofs_of(self);
        later.notes.into_iter().for_each(|note| outcome.note(note));
        outcome.unreturned.extend(later.unreturned);
        outcome.hard_to_clear.extend(later.hard_to_clear);
        outcome.listed.extend(later.listed);
        outcome.failed_groups.extend(later.failed_groups);
        outcome.add_conflicting_groups(later.conflicting_groups);
        outcome.joint_failures.extend(later.joint_failures);
        outcome.is_finished = later.is_finished;
        outcome
    }

    /// Takes the proofs of an `earlier` lifecycle of the same provider for the checks that this one could not try. Values
    /// may be valid only together, and one argument may have proven the removal of another by taking its place.
    pub fn keep_proofs_of(&mut self, earlier: &Self) {
        for (key, cell) in &mut self.cells {
            if matches!(cell, Cell::NotTried(_))
                && matches!(earlier.cells.get(key), Some(Cell::Proven))
            {
                *cell = Cell::Proven;
            }
        }
    }

    /// Keeps an adaptation for the arguments that `later` has not tried again, and adds those of `later`.
    fn update_adaptations(&mut self, later: &Self) {
        self.adaptations.retain(|_, paths| {
            paths.retain(|path| !later.includes(&(Step::Update, path.clone())));
            !paths.is_empty()
        });
        for (adaptation, paths) in &later.adaptations {
            let known = self.adaptations.entry(*adaptation).or_default();
            known.extend(paths.iter().cloned());
        }
    }

    /// Whether the scope has let the lifecycle check the cell.
    pub fn includes(&self, key: &Key) -> bool {
        match (&self.scope, attribute_of(key)) {
            (Some(scope), Some(path)) if key.0 != Step::Plan => {
                scope.iter().any(|own| body::is_related(own, path))
            }
            (Some(scope), None) if matches!(key.0, Step::DataSource | Step::List) => {
                scope.is_empty()
            }
            _ => true,
        }
    }
}

/// Whether the cell only shows that the provider leaves alone a value that the server set, in a removal or an import.
fn is_limit(step: Step, cell: &Cell) -> bool {
    match cell {
        Cell::Limited(_) | Cell::NotApplicable(_) => step == Step::Remove,
        Cell::Failed(failure) => failure.cause == Cause::SharedCollection,
        Cell::Proven | Cell::NotTried(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Cause, Failure};
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::{Config, RngSeed};

    fn outcome(kinds: &[u8]) -> Outcome {
        let mut outcome = Outcome::default();
        for (kind, step) in kinds.iter().zip(Step::CHECKS) {
            let failure = Failure::new(Cause::NotStored, "");
            let cell = match kind {
                0 => Cell::Proven,
                1 => Cell::Failed(failure),
                2 => Cell::Limited(failure),
                3 => Cell::not_tried(""),
                _ => Cell::not_applicable(""),
            };
            outcome.record(step, "size", cell);
        }
        outcome
    }

    proptest! {
        #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

        #[test]
        fn an_earlier_proof_replaces_only_an_untried_cell(
            old in prop::collection::vec(0..5_u8, 5),
            new in prop::collection::vec(0..5_u8, 5),
        ) {
            let mut later = outcome(&new);
            later.keep_proofs_of(&outcome(&old));
            for (at, step) in Step::CHECKS.into_iter().enumerate() {
                let is_proven = new[at] == 0 || new[at] == 3 && old[at] == 0;
                prop_assert_eq!(later.is_proven(step, "size"), is_proven);
            }
        }

        #[test]
        fn no_cell_is_better_in_both_and_a_proof_is_never_lost_unnoticed(
            old in prop::collection::vec(0..5_u8, 5),
            new in prop::collection::vec(0..5_u8, 5),
        ) {
            let pairs = || old.iter().copied().zip(new.iter().copied()).zip(Step::CHECKS);
            let repairs = pairs().any(|(pair, _)| pair == (1, 0));
            let is_traded = |new, step| repairs && step == Step::Remove && matches!(new, 2 | 4);
            let loses_proof = pairs().any(|((old, new), step)| old == 0 && new != 0 && !is_traded(new, step));
            let (old, new) = (outcome(&old), outcome(&new));
            prop_assert!(old.gains(&old).is_empty() && old.loss(&old).is_none());
            prop_assert!(new.gains(&old).iter().all(|key| !old.gains(&new).contains(key)));
            prop_assert!(!loses_proof || new.loss(&old).is_some());
        }
    }

    #[test]
    fn only_a_repair_of_the_argument_may_cost_its_removal_and_none_may_fail_it() {
        let is_loss = |old, new| outcome(new).loss(&outcome(old)).is_some();
        assert!(!is_loss(&[0, 1, 0, 0, 0], &[0, 0, 0, 0, 2]));
        assert!(is_loss(&[0, 1, 0, 0, 0], &[0, 1, 0, 0, 2]));
        assert!(is_loss(&[0, 1, 0, 0, 0], &[0, 0, 0, 0, 1]));
    }

    #[test]
    fn a_value_that_no_read_showed_as_itself_may_become_untried() {
        let (mut old, mut new) = (outcome(&[0, 2]), outcome(&[3, 3]));
        new.is_finished = true;
        assert!(new.loss(&old).is_some());
        old.unreturned.insert("size".to_owned());
        assert!(new.loss(&old).is_none());
    }

    #[test]
    fn a_failure_that_is_no_longer_tried_is_not_repaired() {
        assert!(outcome(&[3, 3, 3]).gains(&outcome(&[1, 1, 1])).is_empty());
    }
}
