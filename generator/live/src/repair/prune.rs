//! Leaves out each line in turn, and drops it unless a cell is then worse.

use super::conclusion::describe;
use super::{Attempt, Kind, Line, Repair};
use crate::derive::Fix;
use crate::outcome::{Outcome, attribute_of};
use crate::server::Object;
use std::collections::BTreeSet;

impl Repair<'_, '_> {
    /// Without a baseline or `is_thorough`, a line stays if a provider without it would lose its objects.
    pub(super) async fn prune(&mut self, is_thorough: bool) {
        let mut doubtful = Vec::new();
        // A harmful line hides what the others repair, so they are tried again when it is gone.
        while let Some(line) = self.next_unproven(&doubtful, is_thorough) {
            let Some(path) = line.fix.attribute_path() else {
                doubtful.push(line.fix);
                continue;
            };
            let scope = BTreeSet::from([path.to_owned()]);
            let without = self
                .without(std::slice::from_ref(&line.fix), Some(scope))
                .await;
            match without.map(|one| one.outcome) {
                Some(without) if self.best.outcome.loss(&without).is_some() => {
                    let is_gone = self.decide(&line.fix).await;
                    doubtful.retain(|_| !is_gone);
                }
                Some(without) if self.keep_if_needed(&line.fix, &without) => {}
                _ => doubtful.push(line.fix),
            }
        }
        // Most lines for attributes that are left repair nothing, which one lifecycle shows for all.
        let needless = Vec::from_iter(
            doubtful
                .iter()
                .filter(|one| one.attribute_path().is_some())
                .cloned(),
        );
        if needless.len() > 1
            && let Some(without) = self.without(&needless, None).await
            && self.best.outcome.gains(&without.outcome).is_empty()
        {
            self.drop_lines(&needless, without);
            doubtful.retain(|one| !needless.contains(one));
        }
        for fix in doubtful.iter().rev() {
            self.decide(fix).await;
        }
    }

    /// Spares the single trials if all lines beyond those of `known` together repair nothing.
    pub(super) async fn drop_if_useless(&mut self, known: &Attempt) {
        let is_new = |line: &&Line| {
            line.kind != Kind::Optimisation && known.lines.iter().all(|one| one.fix != line.fix)
        };
        let new = Vec::from_iter(
            self.best
                .lines
                .iter()
                .filter(is_new)
                .map(|one| one.fix.clone()),
        );
        if !new.is_empty()
            && self.best.outcome.is_finished
            && self.best.outcome.gains(&known.outcome).is_empty()
            && let Some(without) = self.without(&new, None).await
        {
            self.drop_lines(&new, without);
        }
    }

    fn next_unproven(&self, doubtful: &[Fix], is_thorough: bool) -> Option<Line> {
        let is_exempt = |line: &Line| match line.kind {
            Kind::Optimisation => !self.best.outcome.has_failures(),
            _ => self.baseline.is_none() && !is_thorough && self.is_route(line),
        };
        let mut lines = self.best.lines.iter();
        lines
            .find(|one| one.proof.is_none() && !doubtful.contains(&one.fix) && !is_exempt(one))
            .cloned()
    }

    /// Whether raw requests need the line to read or delete an object.
    fn is_route(&self, line: &Line) -> bool {
        let object = |analysis: &gen_lower::report::Analysis| {
            Some(Object::new(
                self.type_name,
                analysis.model.resources.get(self.type_name)?,
                "",
            ))
        };
        let without = || object(&*self.draft(&self.others(std::slice::from_ref(&line.fix)))?);
        let is_alike = |(one, other): (Object, Object)| {
            one.has_routes_of(&other) && one.create == other.create
        };
        line.fix.attribute_path().is_none()
            && !without()
                .zip(object(&self.best.analysis))
                .is_some_and(is_alike)
    }

    fn others(&self, fixes: &[Fix]) -> Vec<Line> {
        let lines = self.best.lines.iter();
        lines
            .filter(|one| !fixes.contains(&one.fix))
            .cloned()
            .collect()
    }

    async fn without(&self, fixes: &[Fix], scope: Option<BTreeSet<String>>) -> Option<Attempt> {
        let purpose = format!("without `{}`", self.spelled(&fixes[0]));
        self.attempt(self.others(fixes), scope, &purpose).await
    }

    /// Decides by a whole lifecycle without the line, and returns whether it is gone.
    async fn decide(&mut self, fix: &Fix) -> bool {
        let Some(without) = self.without(std::slice::from_ref(fix), None).await else {
            // The other lines are invalid without it, or no further object may be created.
            self.set_proof(fix, String::new());
            return false;
        };
        let is_optimisation = self
            .best
            .lines
            .iter()
            .any(|one| one.fix == *fix && one.kind == Kind::Optimisation);
        let is_kept = self.best.outcome.loss(&without.outcome).is_none()
            && (is_optimisation && self.set_proof(fix, String::new())
                || self.keep_if_needed(fix, &without.outcome));
        if !is_kept {
            self.drop_lines(std::slice::from_ref(fix), without);
        }
        !is_kept
    }

    fn keep_if_needed(&mut self, fix: &Fix, without: &Outcome) -> bool {
        let gains = self.best.outcome.gains(without);
        let own = gains
            .iter()
            .find(|key| attribute_of(key) == fix.attribute_path());
        let proof = own.or(gains.first()).map(|key| describe(without, key));
        proof.is_some_and(|proof| self.set_proof(fix, proof))
    }

    fn set_proof(&mut self, fix: &Fix, proof: String) -> bool {
        let line = self.best.lines.iter_mut().find(|one| one.fix == *fix);
        line.map(|one| one.proof = Some(proof)).is_some()
    }

    fn drop_lines(&mut self, fixes: &[Fix], mut without: Attempt) {
        let lost = self.best.outcome.loss(&without.outcome);
        let result = lost.map(|key| describe(&self.best.outcome, key));
        without.lines = self.others(fixes);
        let earlier = std::mem::replace(&mut self.best, without);
        for line in earlier
            .lines
            .into_iter()
            .filter(|one| fixes.contains(&one.fix))
        {
            match result.clone().filter(|_| fixes.len() == 1) {
                Some(result) => self.discard(&line, result),
                // It may help once something else is repaired.
                None => self.spare.push(line),
            }
        }
    }
}
