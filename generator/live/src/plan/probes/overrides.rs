//! Answers what the `--overrides` file gives one argument. It has three ways: a value under `create`, one under `update`,
//! and a rule such as `tier: {values: [free, pro], always: true}`.

use super::is_text;
use crate::body;
use crate::plan::TestPlan;
use gen_model::model::Presence;
use serde_json::Value as Json;
use std::collections::BTreeSet;

impl TestPlan {
    /// Whether the test sets this optional argument only if a rule has `always`, as it is part of the object's URL or id.
    pub fn needs_always(&self, path: &str) -> bool {
        let is_optional = self
            .attribute(path)
            .is_some_and(|attribute| attribute.presence != Presence::Required);
        is_optional
            && self.is_address(path)
            && !self.is_reference(path)
            && !self.is_optional_scope(path)
            && self.name.as_deref() != Some(path)
            && !self.has_always(path)
            && self.overrides["create"].get(path).is_none()
    }

    /// Whether the overrides set the argument in every test object, so that it is never removed. A string or an object for
    /// the create may select the variant, unless it is free text.
    pub fn is_always_given(&self, path: &str) -> bool {
        if self.has_always(path) {
            return true;
        }
        let given = body::get(&self.overrides["create"], path);
        let may_select_variant = given.is_string() || given.is_object();
        let is_free_text = is_text(self, path) && !path.contains('.');
        may_select_variant && !is_free_text
    }

    pub fn has_always(&self, path: &str) -> bool {
        self.rules.get(path).is_some_and(|rule| rule.always)
    }

    /// How many different values the overrides give the argument.
    pub fn given_value_count(&self, path: &str) -> usize {
        let of_steps = ["create", "update"].map(|step| body::get(&self.overrides[step], path));
        let values = self.values_of_rule(path).iter().chain(of_steps);
        let distinct: BTreeSet<_> = values
            .filter(|value| !value.is_null())
            .map(Json::to_string)
            .collect();
        distinct.len()
    }

    pub(super) fn values_of_rule(&self, path: &str) -> &[Json] {
        self.rules.get(path).map_or(&[], |rule| &rule.values)
    }

    pub(super) fn given_for_update(&self, path: &str) -> Option<&Json> {
        self.overrides["update"].get(path)
    }

    /// A string counts also inside an object, as `"ssd"` does for `disk.type` in `disk: {type: ssd}`.
    pub(super) fn given_for_create(&self, path: &str) -> Option<&Json> {
        let create = &self.overrides["create"];
        let nested = Some(body::get(create, path)).filter(|value| value.is_string());
        create.get(path).or(nested)
    }
}
