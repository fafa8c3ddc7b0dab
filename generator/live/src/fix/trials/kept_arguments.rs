//! Keeps an optional argument that the run's other lines would make read-only.
//!
//! Once `unwrap` has moved the `id` out of the object, inference takes `uuid` for the server's own id. A configuration that
//! sets `uuid` would then be invalid, so `--fix` also writes `uuid: {default: server}`.

use super::ResourceTest;
use super::line::is_for_argument;
use crate::fix::derive::Fix;
use gen_model::model::Presence;

const EVIDENCE: &str = "it was an argument, and the other lines would make it read-only";

impl ResourceTest<'_, '_> {
    pub(super) fn kept_arguments(&self) -> Vec<Fix> {
        self.lost_arguments()
            .iter()
            .map(|name| Fix::attribute(name, "default", "server", EVIDENCE))
            .filter(|fix| self.may_add_without_trial(fix))
            .collect()
    }

    /// The top-level arguments that are now computed, although they are no keys and no line is about them.
    fn lost_arguments(&self) -> Vec<String> {
        let fixer = self.fixer.borrow();
        let original = fixer.analysis.model.resources.get(self.type_name);
        let (Some(original), Some(test_plan)) = (original, self.test_plan()) else {
            return Vec::new();
        };
        let is_lost = |name: &str| {
            let now = test_plan.attribute(name);
            let mut lines = self.best.lines.iter();
            now.is_some_and(|attribute| attribute.presence == Presence::Computed)
                && !test_plan.is_key(name)
                && !lines.any(|line| is_for_argument(&line.fix, name))
        };
        let optional = original.attributes.iter().filter(|(_, attribute)| {
            matches!(
                attribute.presence,
                Presence::Optional | Presence::OptionalComputed
            )
        });
        optional
            .map(|(name, _)| name.clone())
            .filter(|name| is_lost(name))
            .collect()
    }
}
