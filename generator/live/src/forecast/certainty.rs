//! Decides whether an invalid value of the overrides is sure to fail a resource. Only such a value may stop a run.

use crate::body;
use crate::options::Selection;
use crate::outcome::Step;
use crate::plan::{Planner, TestPlan, candidates, conflicting_attributes};
use std::collections::BTreeSet;

/// Whether a verdict depends on a value.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Use {
    Certain,
    /// The run may never configure it, or may excuse its failure.
    Possible,
}

impl Use {
    pub fn certain_if(is_certain: bool) -> Self {
        if is_certain {
            Self::Certain
        } else {
            Self::Possible
        }
    }
}

/// The tested types, and those that their creates need. Without any other, a resource is only incomplete.
pub(super) fn indispensable_types(planner: &Planner, selection: &Selection) -> BTreeSet<String> {
    let tested = selection.tests.iter().map(|(name, _)| name.clone());
    planner.with_needed_types(tested.collect())
}

/// Whether a whole lifecycle updates the argument, and the overrides do not accept a failure of that.
pub(super) fn fails_with_invalid_update(
    test_plan: &TestPlan,
    path: &str,
    most_arguments: usize,
) -> bool {
    let update = Step::Update.to_string();
    let is_sampled = candidates(test_plan)
        .iter()
        .take(most_arguments)
        .any(|sampled| sampled == path);
    let has_rival =
        !conflicting_attributes(&test_plan.resource.attributes, body::root(path)).is_empty();
    let is_accepted = test_plan
        .rules
        .iter()
        .any(|(own, rule)| body::is_related(own, path) && rule.accept.contains_key(&update));
    let is_waived = test_plan.overrides["not_applicable"].get(&update).is_some();
    is_sampled && test_plan.is_updated(path) && !has_rival && !is_accepted && !is_waived
}
