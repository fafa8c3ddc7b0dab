//! Drops the proposed mapping lines that the live test does not need. It runs the lifecycle without each line, and
//! keeps the line only if some check (a *cell*) is then worse. That failure is the line's *proof*.
//!
//! A lifecycle is costly, so the lines of unrelated arguments are left out together: each affects its own cells.

use super::conclusion::{describe, describe_loss};
use super::{Attempt, Line, Repair, concern};
use crate::body;
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::{Cell, Key, Outcome, Step, attribute_of};
use crate::server::Object;
use std::slice;

/// Each harmful line costs a whole lifecycle. If a cell is still lost after this many, all new lines are dropped.
const MOST_HARMFUL: usize = 4;

impl Repair<'_, '_> {
    /// Gives each line of `self.best` a proof, or drops it. Lines that the provider needs to find its objects are tried
    /// only if `is_thorough`, or if a lifecycle has already run without them (the baseline).
    pub(super) async fn prune(&mut self, is_thorough: bool) {
        let mut doubtful = Vec::new();
        loop {
            let group = self.next_group(&doubtful, is_thorough);
            if group.is_empty() {
                break;
            }
            self.leave_out(group, &mut doubtful).await;
        }
        // The experiment has called for these, and they do no harm. Only a whole lifecycle could show them needless.
        if !self.context.effort.is_quick
            && !self.can_afford_lifecycle()
            && (self.are_lines_harmless || !self.best.outcome.has_failures())
        {
            for fix in Vec::from_iter(doubtful.extract_if(.., |fix| only_clears(fix))) {
                self.set_proof(&fix, String::new());
            }
        }
        self.drop_needless(doubtful).await;
        for fix in self.unproven(is_thorough).iter().rev() {
            self.keep_or_drop(fix).await;
        }
    }

    /// Drops the new lines that lose a cell which `known` has proven.
    pub(super) async fn drop_harmful(&mut self, known: &Attempt) -> Option<()> {
        for _ in 0..MOST_HARMFUL {
            let key = self.best.loss(known)?;
            let is_lost = |other: &Outcome| other.losses(&known.outcome).any(|one| one == key);
            let new = self.lines_added_since(known);
            let causes = self.bisect(&new, new.clone(), key, is_lost).await;
            let harmful = Vec::from_iter(causes.iter().map(|(fix, _)| fix.clone()));
            harmful.first()?;
            let without = self.without(&harmful, Scope::Whole).await?;
            let earlier = std::mem::replace(&mut self.best, without);
            for (fix, mut result) in causes {
                if harmful.len() == 1 {
                    result = describe_loss(result, &earlier.outcome, &self.best.outcome);
                }
                self.discard(earlier.lines.iter().find(|one| one.fix == fix)?, result);
            }
        }
        Some(())
    }

    /// Drops all lines that `known` lacks if together they repair nothing, which saves trying each.
    pub(super) async fn drop_if_useless(&mut self, known: &Attempt) {
        let new = self.lines_added_since(known);
        let ends_adaptation = new
            .iter()
            .any(|fix| self.ends_adaptation(fix, &self.best.outcome, &known.outcome));
        if !new.is_empty()
            && !ends_adaptation
            && self.best.outcome.is_finished
            && self.best.outcome.gains(&known.outcome).is_empty()
            && let Some(without) = self.without(&new, Scope::Whole).await
        {
            self.drop_lines(&new, without);
        }
    }

    fn lines_added_since(&self, known: &Attempt) -> Vec<Fix> {
        let all = self.best.lines.iter().map(|one| one.fix.clone());
        all.filter(|fix| known.lines.iter().all(|one| one.fix != *fix))
            .collect()
    }

    fn unproven(&self, is_thorough: bool) -> Vec<Fix> {
        let is_exempt =
            |line: &Line| self.baseline.is_none() && !is_thorough && self.is_route(line);
        let lines = self.best.lines.iter();
        let open = lines.filter(|one| one.proof.is_none() && !is_exempt(one));
        open.map(|one| one.fix.clone()).collect()
    }

    /// Unproven lines that can be left out together: at most one for each argument and the objects around it.
    fn next_group(&self, doubtful: &[Fix], is_thorough: bool) -> Vec<Fix> {
        let mut group = Vec::<Fix>::new();
        for fix in self.unproven(is_thorough) {
            let is_unrelated = |path| group.iter().all(|other| !concerns(other, path));
            if !doubtful.contains(&fix) && fix.attribute_path().is_some_and(is_unrelated) {
                group.push(fix);
            }
        }
        group
    }

    /// Reruns the cells of the lines' arguments without the lines. A line that repairs something gets its proof, and
    /// one that shows no effect goes to `doubtful`. The group is split if an effect cannot be traced to one line.
    async fn leave_out(&mut self, group: Vec<Fix>, doubtful: &mut Vec<Fix>) {
        let mut groups = vec![group];
        while let Some(group) = groups.pop() {
            let scope = Scope::of(group.iter().filter_map(Fix::attribute_path));
            let without = self.without(&group, scope).await.map(|one| one.outcome);
            let (mut unclear, mut harmful) = (Vec::new(), Vec::new());
            let mut idle = Vec::new();
            for fix in &group {
                let is_alone = group.len() == 1;
                match without.as_ref().map(|one| self.effect(fix, one, is_alone)) {
                    Some(Effect::Repairs(proof)) => self.set_proof(fix, proof),
                    Some(Effect::Harms) => harmful.push(fix.clone()),
                    Some(Effect::Unclear) | None if !is_alone => unclear.push(fix.clone()),
                    Some(Effect::None) if self.acts_only_in_removal(fix) => idle.push(fix.clone()),
                    _ => doubtful.push(fix.clone()),
                }
            }
            self.drop_idle(&idle, doubtful);
            // The harmful lines may have hidden what the others repair.
            if self.drop_unless_needed(&harmful).await {
                doubtful.clear();
            }
            let size = group.len().div_ceil(2);
            groups.extend(unclear.chunks(size).map(<[Fix]>::to_vec));
        }
    }

    /// Whether the line changes only the request that removes its argument, whose check is proven.
    fn acts_only_in_removal(&self, fix: &Fix) -> bool {
        let is_proven = |path| self.best.outcome.is_proven(Step::Remove, path);
        matches!(&fix.entries[..], [(_, how)] if how == "send_null" || how == "send_empty")
            && fix.attribute_path().is_some_and(is_proven)
            && !self.table.erases_omitted
    }

    /// Drops such lines once their removals have worked without them. No other check needs to be repeated.
    fn drop_idle(&mut self, fixes: &[Fix], doubtful: &mut Vec<Fix>) {
        if fixes.is_empty() {
            return;
        }
        match self.draft(&self.lines_except(fixes)) {
            Some(analysis) => self.drop_lines(
                fixes,
                Attempt {
                    analysis,
                    ..self.best.clone()
                },
            ),
            None => doubtful.extend_from_slice(fixes),
        }
    }

    /// Decides on lines that have lost a cell in a short lifecycle. Returns whether any is gone.
    async fn drop_unless_needed(&mut self, fixes: &[Fix]) -> bool {
        if fixes.len() > 1
            && let Some(without) = self.without(fixes, Scope::Whole).await
        {
            let is_harmful =
                |fix| matches!(self.effect(fix, &without.outcome, false), Effect::Harms);
            if fixes.iter().all(is_harmful) {
                self.drop_lines(fixes, without);
                return true;
            }
        }
        let mut is_gone = false;
        for fix in fixes {
            is_gone |= self.keep_or_drop(fix).await;
        }
        is_gone
    }

    /// Judges a line by the outcome `without` it. Unless `is_alone`, that lacked the lines of other arguments too.
    fn effect(&self, fix: &Fix, without: &Outcome, is_alone: bool) -> Effect {
        let is_own = |key: &&Key| attribute_of(key).is_some_and(|path| concerns(fix, path));
        let mut gains = self.best.outcome.gains(without);
        gains.sort_by_key(|key| !is_own(key));
        // Any missing line may cause a rejection, and any failure may leave a cell untried.
        let is_caused = |key: &Key| match &without.cells[key] {
            Cell::Failed(failure) | Cell::Limited(failure) => {
                concerns(fix, &failure.attribute) && failure.cause.is_about_value()
            }
            Cell::NotApplicable(_) => true,
            _ => false,
        };
        let shown = (gains.iter()).find(|key| is_alone || is_own(key) && is_caused(key));
        let line = || self.best.lines.iter().filter(|line| line.fix == *fix);
        let losses = self.best.outcome.losses(without);
        let mut losses = losses.filter(|key| concern::concerns(line(), &self.best.outcome, key));
        match shown {
            _ if losses.any(|key| is_alone || is_own(&key)) => Effect::Harms,
            _ if self
                .best
                .outcome
                .losses(without)
                .any(|key| attribute_of(key).is_none()) =>
            {
                Effect::Unclear
            }
            Some(key) => Effect::Repairs(describe(without, key)),
            None if (gains.iter()).any(|key| is_own(key) || attribute_of(key).is_none()) => {
                Effect::Unclear
            }
            None if self.ends_adaptation(fix, &self.best.outcome, without) => {
                Effect::Repairs(String::new())
            }
            None => Effect::None,
        }
    }

    /// Drops lines that repair nothing in their own arguments, unless a lifecycle without all of them is worse.
    async fn drop_needless(&mut self, mut doubtful: Vec<Fix>) -> Option<()> {
        while doubtful.len() > 1 {
            let without = self.without(&doubtful, Scope::UntilWorse).await?;
            let Some(key) = self.best.outcome.gains(&without.outcome).first().copied() else {
                self.drop_lines(&doubtful, without);
                break;
            };
            let is_worse = |other: &Outcome| self.best.outcome.gains(other).contains(&key);
            let causes = self.bisect(&doubtful, Vec::new(), key, is_worse).await;
            causes.first()?;
            for (fix, proof) in causes {
                doubtful.retain(|one| *one != fix);
                self.set_proof(&fix, proof);
            }
        }
        Some(())
    }

    /// Finds the lines among `fixes` that make the cell `key` worse, each with what happened. Starting from `left_out`,
    /// it toggles halves of them and runs a short lifecycle each time.
    async fn bisect(
        &self,
        fixes: &[Fix],
        mut left_out: Vec<Fix>,
        key: &Key,
        is_worse: impl Fn(&Outcome) -> bool,
    ) -> Vec<(Fix, String)> {
        let (mut groups, mut causes) = (halves(fixes), Vec::new());
        while let Some(group) = groups.pop() {
            let is_left_out = |fix: &&Fix| left_out.contains(fix) != group.contains(fix);
            let next = Vec::from_iter(fixes.iter().filter(is_left_out).cloned());
            let attempt = self.without(&next, Scope::of(attribute_of(key))).await;
            match (attempt.map(|one| one.outcome), group) {
                (Some(outcome), _) if !is_worse(&outcome) => left_out = next,
                (outcome, [fix]) => {
                    causes.extend(outcome.map(|one| (fix.clone(), describe(&one, key))))
                }
                _ => groups.extend(halves(group)),
            }
        }
        causes
    }

    /// Whether raw requests need the line to read or delete an object.
    fn is_route(&self, line: &Line) -> bool {
        let object = |analysis: &gen_lower::report::Analysis| {
            let resource = analysis.model.resources.get(self.type_name)?;
            Some(Object::new(self.type_name, resource, ""))
        };
        let without = || object(&*self.draft(&self.lines_except(slice::from_ref(&line.fix)))?);
        let is_alike = |(one, other): (Object, Object)| {
            one.has_routes_of(&other) && one.create == other.create
        };
        line.fix.attribute_path().is_none()
            && !without()
                .zip(object(&self.best.analysis))
                .is_some_and(is_alike)
    }

    fn lines_except(&self, fixes: &[Fix]) -> Vec<Line> {
        let lines = self.best.lines.iter();
        lines
            .filter(|one| !fixes.contains(&one.fix))
            .cloned()
            .collect()
    }

    /// Runs a lifecycle with the best lines except `fixes`.
    async fn without(&self, fixes: &[Fix], scope: Scope) -> Option<Attempt> {
        let purpose = match fixes {
            [fix] => format!("without `{}`", self.line_text(fix)),
            _ => format!("without {} fixes", fixes.len()),
        };
        self.attempt(self.lines_except(fixes), scope, &purpose)
            .await
    }

    /// Keeps or drops the line by a whole lifecycle without it. Returns whether it is gone.
    async fn keep_or_drop(&mut self, fix: &Fix) -> bool {
        let best = &self.best.outcome;
        // Only a complete lifecycle shows what the line loses, but an earlier one may have shown that for all lines.
        let is_harmless = match &self.known {
            Some(known) if fix.attribute_path().is_none() => best.loss(&known.outcome).is_none(),
            _ => self.are_lines_harmless || !best.has_failures(),
        };
        let scope = match is_harmless {
            true => Scope::UntilWorse,
            false => Scope::Whole,
        };
        let Some(without) = self.without(slice::from_ref(fix), scope).await else {
            // The other lines are invalid without it, or no further object may be created.
            self.set_proof(fix, String::new());
            return false;
        };
        let proof = match self.effect(fix, &without.outcome, true) {
            Effect::Harms if !without.outcome.is_finished && is_harmless => {
                let gains = self.best.outcome.gains(&without.outcome);
                gains.first().map(|key| describe(&without.outcome, key))
            }
            Effect::Repairs(proof) => Some(proof),
            _ => None,
        };
        match proof.clone() {
            Some(proof) => self.set_proof(fix, proof),
            None => self.drop_lines(slice::from_ref(fix), without),
        }
        proof.is_none()
    }

    pub(super) fn set_proof(&mut self, fix: &Fix, proof: String) {
        if let Some(line) = self.best.lines.iter_mut().find(|one| one.fix == *fix) {
            line.proof = Some(proof);
        }
    }

    /// Makes `without`, the attempt that lacked `fixes`, the best one. Reports the dropped lines that did harm.
    fn drop_lines(&mut self, fixes: &[Fix], mut without: Attempt) {
        without.lines = self.lines_except(fixes);
        let earlier = std::mem::replace(&mut self.best, without);
        for line in earlier
            .lines
            .into_iter()
            .filter(|one| fixes.contains(&one.fix))
        {
            let is_caused_by_line = |key: &&Key| fixes.len() == 1 || concerns(&line.fix, &key.1);
            let lost = earlier
                .outcome
                .losses(&self.best.outcome)
                .find(is_caused_by_line);
            match lost.map(|key| describe(&earlier.outcome, key)) {
                Some(result) if fixes.len() == 1 => self.discard(
                    &line,
                    describe_loss(result, &earlier.outcome, &self.best.outcome),
                ),
                Some(result) => self.discard(&line, result),
                // It may help once something else is repaired.
                None => self.spare.push(line),
            }
        }
    }
}

enum Effect {
    /// Holds the failure that occurs without the line.
    Repairs(String),
    Harms,
    /// Another line that was left out with it may have had the effect.
    Unclear,
    None,
}

/// The two halves, the second first, for use as a stack.
fn halves(fixes: &[Fix]) -> Vec<&[Fix]> {
    fixes.chunks(fixes.len().div_ceil(2).max(1)).rev().collect()
}

/// Whether the line only decides what a removal sends.
fn only_clears(fix: &Fix) -> bool {
    fix.entries
        .iter()
        .all(|(keys, value)| match keys.last().map(String::as_str) {
            Some("clear") => true,
            Some("default") => value != "server",
            _ => false,
        })
}

fn concerns(fix: &Fix, path: &str) -> bool {
    fix.attribute_path()
        .is_some_and(|own| body::is_related(own, path))
}
