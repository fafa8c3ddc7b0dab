//! The builder methods and getters of an `Attribute`'s plan rules:
//! `Attribute::string().computed().depends_on(["name"])`.

use super::plan_rule::RareRules;
use super::{Attribute, Change, PlanRule, ReplaceCondition, Text};
use crate::PathExpression;

impl Attribute {
    /// Adds a plan rule.
    #[must_use]
    pub fn rule(mut self, rule: PlanRule) -> Self {
        self.plan_rules.push(rule);
        self
    }

    /// [`PlanRule::KeepsPriorValue`]
    #[must_use]
    pub fn keeps_prior_value(self) -> Self {
        self.rule(PlanRule::KeepsPriorValue)
    }

    /// [`PlanRule::KeepsPriorNonNull`]
    #[must_use]
    pub fn keeps_prior_non_null(self) -> Self {
        self.rule(PlanRule::KeepsPriorNonNull)
    }

    /// [`PlanRule::ChangesOnUpdate`]
    #[must_use]
    pub fn changes_on_update(self) -> Self {
        self.rule(PlanRule::ChangesOnUpdate)
    }

    /// Makes a computed value unknown when one of these attributes changes, and keeps the prior
    /// value otherwise. A string names a sibling attribute or block; expressions start at the root
    /// or descend into a sibling.
    #[must_use]
    pub fn depends_on<E: Into<PathExpression>>(
        mut self,
        others: impl IntoIterator<Item = E>,
    ) -> Self {
        let others = others.into_iter().map(Into::into);
        self.rare_mut().depends_on.extend(others);
        self
    }

    /// [`PlanRule::RequiresReplace`]
    #[must_use]
    pub fn requires_replace(self) -> Self {
        self.rule(PlanRule::RequiresReplace)
    }

    /// [`PlanRule::RequiresReplaceIfConfigured`]
    #[must_use]
    pub fn requires_replace_if_configured(self) -> Self {
        self.rule(PlanRule::RequiresReplaceIfConfigured)
    }

    /// A change replaces the object if `condition` returns true. `when` describes the condition.
    #[must_use]
    pub fn requires_replace_if(
        mut self,
        when: impl Into<Text>,
        condition: impl Fn(&Change<'_>) -> bool + Send + Sync + 'static,
    ) -> Self {
        let condition = ReplaceCondition::new(when, condition);
        self.rare_mut().replace_if.push(condition);
        self
    }

    /// Identifies the objects of a list or set by these attributes instead of by position. An
    /// object keeps its computed values when it moves or its other attributes change.
    #[must_use]
    pub fn keyed_by<N: Into<Text>>(mut self, names: impl IntoIterator<Item = N>) -> Self {
        let names = names.into_iter().map(Into::into);
        self.rare_mut().keyed_by.extend(names);
        self
    }

    /// A computed value that is never null, so that an expression such as `id == null` is decided
    /// while Terraform plans.
    #[must_use]
    pub fn never_null(mut self) -> Self {
        self.never_null = true;
        self
    }

    /// Declares that a computed string is never null and always has this prefix, which Terraform
    /// can use during planning.
    #[must_use]
    pub fn known_prefix(mut self, prefix: impl Into<Text>) -> Self {
        self.rare_mut().known_prefix = prefix.into();
        self.never_null()
    }

    /// Lets an optional attribute that is not configured keep a prior `""`, `0`, `false` or empty collection, which
    /// terraform-plugin-sdk stores instead of null. Any other prior value is removed.
    ///
    /// Terraform allows this only for computed attributes, so the schema lists it as optional and computed.
    pub fn keep_empty_prior_value(&mut self) {
        self.presence = super::Presence::OptionalComputed;
        self.rare_mut().keeps_empty = true;
    }

    pub(crate) fn keeps_empty(&self) -> bool {
        self.rare.as_ref().is_some_and(|rare| rare.keeps_empty)
    }

    /// A change of this top-level argument alone makes no computed value unknown, because it changes only the state.
    #[doc(hidden)]
    #[must_use]
    pub fn only_in_state(mut self) -> Self {
        self.rare_mut().is_only_in_state = true;
        self
    }

    pub(crate) fn is_only_in_state(&self) -> bool {
        self.rare.as_ref().is_some_and(|rare| rare.is_only_in_state)
    }

    fn rare_mut(&mut self) -> &mut RareRules {
        self.rare.get_or_insert_default()
    }
}

impl Attribute {
    /// Whether it follows `rule`.
    pub fn follows(&self, rule: PlanRule) -> bool {
        self.plan_rules.contains(&rule)
    }

    /// What its computed value depends on.
    pub fn dependencies(&self) -> &[PathExpression] {
        self.rare.as_ref().map_or(&[], |rare| &rare.depends_on)
    }

    /// When a change of it replaces the object.
    pub fn replace_conditions(&self) -> &[ReplaceCondition] {
        self.rare.as_ref().map_or(&[], |rare| &rare.replace_if)
    }

    /// The attributes that identify its objects.
    pub fn keys(&self) -> &[Text] {
        self.rare.as_ref().map_or(&[], |rare| &rare.keyed_by)
    }

    /// The known prefix of its computed string; empty if there is none.
    pub fn prefix(&self) -> &str {
        self.rare.as_ref().map_or("", |rare| &rare.known_prefix)
    }
}
