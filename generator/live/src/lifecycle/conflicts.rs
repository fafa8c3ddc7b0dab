//! Finds the smallest set of arguments that fails together, in a group whose parts have all passed.
//!
//! ```text
//! a b c d e f    fails again
//! a b            passes
//! a b c d        passes
//! a b c d e      fails, so `e` is needed
//! e a            fails, so `a` is needed, and the set is complete
//! ```

use super::Lifecycle;
use crate::body;
use crate::outcome::{Cause, Checked, FailedGroup, Step};
use crate::table::blame::named_arguments;
use tfsdk_conventions::collections::OrderBy;

/// The result of one write of some arguments.
enum Attempt {
    Passed,
    Failed(FailedGroup),
    /// The test has no usable object any more.
    Impossible,
}

impl Lifecycle<'_> {
    /// Puts the smallest failing part of each group into the outcome. Returns whether an object could be created.
    pub(super) async fn narrow_groups(&mut self, groups: Vec<FailedGroup>) -> bool {
        if !self.can_recreate() || self.test_plan.is_singleton() || !self.create_first().await {
            return false;
        }
        let mut narrowed: Vec<FailedGroup> = Vec::new();
        for group in groups {
            // One conflict fails the update, the drift and the create alike.
            let is_known = narrowed.iter().any(|known| {
                known.is_invalid() == group.is_invalid()
                    && known.paths.iter().all(|path| group.paths.contains(path))
            });
            if !is_known {
                narrowed.extend(self.smallest_part(group).await);
            }
        }
        self.outcome.conflicting_groups = narrowed;
        self.outcome.is_finished = !self.is_over();
        true
    }

    /// `None` if the group passes now, and the server had failed or refused it.
    async fn smallest_part(&mut self, group: FailedGroup) -> Option<FailedGroup> {
        let mut candidates = self.likeliest_first(&group);
        let is_refusal = group.is_invalid();
        if candidates.len() <= 2 && is_refusal {
            return Some(group);
        }
        let mut smallest = match self.attempt(&group, &candidates).await {
            Attempt::Failed(again) => again,
            Attempt::Passed if is_refusal || group.failure.failed_write().is_some() => return None,
            // A wrong value was stored, whether or not it can be repeated.
            Attempt::Passed | Attempt::Impossible => return Some(group),
        };
        let mut needed: Vec<String> = Vec::new();
        while !candidates.is_empty() {
            // `needed` fails with the first `failing` candidates. With fewer than `fewest`, it passes.
            let mut failing = candidates.len();
            let mut fewest = 2_usize.saturating_sub(needed.len()).min(failing);
            let mut count = fewest;
            while fewest < failing {
                let paths = [&needed[..], &candidates[..count]].concat();
                match self.attempt(&group, &paths).await {
                    Attempt::Failed(part) => (smallest, failing) = (part, count),
                    Attempt::Passed => fewest = count + 1,
                    Attempt::Impossible => return Some(smallest),
                }
                count = fewest.midpoint(failing);
            }
            candidates.truncate(failing);
            needed.extend(candidates.pop());
        }
        Some(smallest)
    }

    /// The group's arguments, beginning with those that its failure names.
    fn likeliest_first(&self, group: &FailedGroup) -> Vec<String> {
        let rejection = group.failure.rejection();
        let named = rejection.map(|response| named_arguments(self.test_plan, &response.body));
        let named = named.unwrap_or_default();
        let is_named = |path: &String| {
            body::is_within(&group.failure.attribute, path)
                || named.iter().any(|(name, _)| body::is_within(path, name))
        };
        let mut paths = group.paths.clone();
        paths.order_by_key(|path| !is_named(path));
        paths
    }

    /// Repeats the step of `group` with only `paths`.
    async fn attempt(&mut self, group: &FailedGroup, paths: &[String]) -> Attempt {
        let result = match group.step {
            Step::Create => self.attempt_create(paths).await,
            _ => self.attempt_update(group, paths).await,
        };
        match result {
            _ if self.is_over() => Attempt::Impossible,
            None => Attempt::Impossible,
            Some(Ok(())) => Attempt::Passed,
            Some(Err(failure)) if failure.cause == Cause::Timeout => Attempt::Impossible,
            Some(Err(failure)) => {
                let part = FailedGroup {
                    step: group.step,
                    paths: paths.to_vec(),
                    failure,
                };
                // A smaller write may be refused for lack of an argument, which is another finding.
                if part.is_invalid() == group.is_invalid() {
                    Attempt::Failed(part)
                } else {
                    Attempt::Passed
                }
            }
        }
    }

    async fn attempt_create(&mut self, paths: &[String]) -> Option<Checked> {
        if !self.delete_subject().await || !self.configure_another().await {
            return None;
        }
        let mut samples = self.samples(paths).await;
        let result = self.create_with_free_values(&mut samples).await;
        Some(result.map_err(|failure| self.with_evidence(failure)))
    }

    async fn attempt_update(&mut self, group: &FailedGroup, paths: &[String]) -> Option<Checked> {
        let is_fresh = self.subject.config == self.base && !self.state().is_null();
        if !is_fresh && !self.recreate().await {
            return None;
        }
        let (config, samples) = (self.subject.config.clone(), self.samples(paths).await);
        let result = if group.step == Step::Update && group.is_invalid() {
            self.update(&samples).await
        } else {
            self.check_group(&samples, &config).await
        };
        let result = result.map_err(|failure| self.with_evidence(failure));
        let is_usable = self.restore_config(config, result.clone().err()).await;
        is_usable.then_some(result)
    }
}
