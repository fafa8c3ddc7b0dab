//! Plan rules: the counterpart of the Go framework's plan modifiers, such as `UseStateForUnknown` and
//! `RequiresReplace`.

use super::Text;
use crate::{AttributePath, PathExpression, Value};
use std::fmt;
use std::sync::Arc;

/// A rule for planning one attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PlanRule {
    /// A computed value that the configuration leaves out stays as it was, null included.
    KeepsPriorValue,
    /// As `KeepsPriorValue`, but a prior null becomes unknown.
    KeepsPriorNonNull,
    /// A computed value becomes unknown whenever anything else of the resource changes.
    ChangesOnUpdate,
    /// A change replaces the object.
    RequiresReplace,
    /// A change replaces the object if the configuration has the attribute.
    RequiresReplaceIfConfigured,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct RareRules {
    pub(crate) depends_on: Vec<PathExpression>,
    pub(crate) replace_if: Vec<ReplaceCondition>,
    pub(crate) keyed_by: Vec<Text>,
    pub(crate) known_prefix: Text,
    pub(crate) keeps_empty: bool,
    pub(crate) is_only_in_state: bool,
}

/// A planned change of one attribute, for conditions.
#[derive(Clone, Copy, Debug)]
pub struct Change<'a> {
    /// Which attribute.
    pub path: &'a AttributePath,
    /// The configured or default value; may be null or unknown.
    pub config: &'a Value,
    /// The prior value.
    pub prior: &'a Value,
    /// The planned value; may be unknown.
    pub planned: &'a Value,
}

/// Decides whether a change replaces the object.
#[derive(Clone)]
pub struct ReplaceCondition {
    when: Text,
    condition: Arc<dyn Fn(&Change<'_>) -> bool + Send + Sync>,
}

impl ReplaceCondition {
    /// `when` describes the condition for the documentation: `it becomes smaller`.
    pub fn new(
        when: impl Into<Text>,
        condition: impl Fn(&Change<'_>) -> bool + Send + Sync + 'static,
    ) -> Self {
        Self {
            when: when.into(),
            condition: Arc::new(condition),
        }
    }

    /// The description of the condition.
    pub fn when(&self) -> &str {
        &self.when
    }

    /// Whether `change` replaces the object.
    pub fn replaces(&self, change: &Change<'_>) -> bool {
        (self.condition)(change)
    }
}

impl fmt::Debug for ReplaceCondition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("ReplaceCondition").field(&self.when).finish()
    }
}
