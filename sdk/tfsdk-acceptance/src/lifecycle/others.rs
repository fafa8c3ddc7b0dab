//! The check that an update keeps what belongs to someone else. The mock gets values, elements and secrets of which no plan
//! shows a trace, and then the update is repeated. They must stay, or the provider must stop before it writes.
//!
//! ```text
//! stored  {"name": "a", "users": ["ann", "eve"], "theme": "dark"}    others have added `eve` and `theme`
//! PUT     {"name": "b", "users": ["ann", "eve"]}                     fails the step, for `theme`
//! ```

use super::{Lifecycle, Objects, not_applicable, reset};
use crate::driver::Driver;
use crate::{Cause, Failure, Verdict};
use openapi_mock::{Addition, Mock};
use tfsdk_testing::Action;

/// Each costs a plan.
const MOST_TRIED: usize = 12;

impl<D: Driver> Lifecycle<'_, D> {
    pub(super) async fn update_beside_others(&mut self) -> Result<Verdict, Failure> {
        let (Some(mock), Some(before_update)) = (self.mock, self.before_update.clone()) else {
            return not_applicable("it needs the mock, and an update in place");
        };
        let (updated, state) = (mock.objects(), self.driver.state());
        let additions = self
            .unplanned_additions(mock, [&before_update, &updated])
            .await;
        let result = match additions.is_empty() {
            true => not_applicable("a plan shows every value that others can set"),
            false => self.update_with(mock, &before_update, &additions).await,
        };
        reset(mock, &updated);
        self.driver.set_state(state);
        // The mock's samples go back to it, and a request that it refuses for them erases nothing.
        self.checked = mock.requests().len();
        result
    }

    /// The additions that suit the objects before and after the update, and that cause no diff.
    async fn unplanned_additions(
        &mut self,
        mock: &Mock,
        [before, after]: [&Objects; 2],
    ) -> Vec<Addition> {
        let mut candidates = mock.additions();
        candidates.retain(|addition| addition.is_in(&with(before, std::slice::from_ref(addition))));
        let mut unplanned = Vec::new();
        for addition in candidates.into_iter().take(MOST_TRIED) {
            reset(mock, &with(after, std::slice::from_ref(&addition)));
            let plan = self.driver.plan(&self.config).await;
            if plan.is_ok_and(|plan| plan.action == Action::NoOp) {
                unplanned.push(addition);
            }
        }
        unplanned
    }

    async fn update_with(
        &mut self,
        mock: &Mock,
        objects: &Objects,
        additions: &[Addition],
    ) -> Result<Verdict, Failure> {
        reset(mock, &with(objects, additions));
        // A plan that fails has stopped the update.
        let Ok(plan) = self.driver.plan(&self.config).await else {
            return Ok(Verdict::Passed);
        };
        if plan.action != Action::Update {
            return not_applicable("the values of others make the plan replace the object");
        }
        if let Err(failure) = self.driver.apply(&self.config).await
            && failure.cause == Cause::ProtocolViolation
        {
            return Err(failure);
        }
        let after = mock.objects();
        let lost = additions
            .iter()
            .filter(|one| after.contains_key(&one.path) && !one.is_in(&after));
        let lost = Vec::from_iter(lost.map(|one| format!("`{}`", &one.pointer[1..])));
        match lost.is_empty() {
            true => Ok(Verdict::Passed),
            false => Err(Cause::UnexpectedPlan.with(format!(
                "the update erases what someone else has put into {}, although no plan shows that",
                lost.join(", ")
            ))),
        }
    }
}

fn with(objects: &Objects, additions: &[Addition]) -> Objects {
    let mut objects = objects.clone();
    additions.iter().for_each(|one| one.add_to(&mut objects));
    objects
}
