//! The `Validator` trait, which checks config values, and its input.

use crate::{AttributePath, Diagnostics, PathExpression, Value};
use std::fmt::Debug;

/// Checks one configured value, by itself or beside others.
pub trait Validator: Debug + Send + Sync {
    /// What is allowed, for messages and documentation: `at most 250 characters`.
    fn describe(&self) -> String;

    /// The other attributes that the validator reads. A schema that lacks one of them is rejected
    /// when it is built.
    fn mentions(&self) -> Vec<PathExpression> {
        Vec::new()
    }

    /// Adds an error to `diagnostics` when `value` is not allowed. Not called for null or unknown
    /// values.
    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        let _ = (path, value, diagnostics);
    }

    /// Validates with access to the whole configuration, even if the value is null or unknown.
    /// Other attributes may be unknown: do not report an error that their values could still
    /// resolve.
    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let value = validation.value;
        if !value.is_null() && !value.is_unknown() {
            self.validate(validation.path, value, diagnostics);
        }
    }
}

/// The input of a validator.
#[derive(Clone, Copy, Debug)]
pub struct Validation<'a> {
    /// Where the value is; the root for validators of a whole schema.
    pub path: &'a AttributePath,
    /// The value; the whole configuration for validators of a whole schema.
    pub value: &'a Value,
    /// The whole configuration. A block that may repeat and is not written is null.
    pub config: &'a Value,
    /// Whether the client supports write-only attributes.
    pub write_only: WriteOnlySupport,
}

/// Whether the client supports write-only attributes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteOnlySupport {
    /// Terraform and OpenTofu from 1.11 on.
    Supported,
    /// Older ones would store the value.
    Missing,
}

/// The attributes that some path expressions match, sorted by whether they are set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Configured {
    pub(crate) set: Vec<AttributePath>,
    /// The paths of those that are null or absent, for messages.
    pub(crate) unset: Vec<String>,
    /// Attributes that are unknown, and may be set or null.
    pub(crate) undecided: Vec<AttributePath>,
}

/// Whether `value` is unknown, and may turn out null.
pub(crate) fn is_undecided(value: &Value) -> bool {
    matches!(value.undynamic(), Value::Unknown(refinement) if !refinement.not_null)
}

impl Validation<'_> {
    /// Classifies the attributes that `expressions` match, except the one being validated.
    pub(crate) fn configured(&self, expressions: &[PathExpression]) -> Configured {
        let mut configured = Configured::default();
        for expression in expressions {
            let expression = expression.seen_from(self.path).resolve();
            let found = expression.find(self.config);
            if found.is_empty() {
                configured.unset.push(expression.to_string());
            }
            for found in found {
                if found.path == *self.path {
                    continue;
                }
                // The search ends early at an unknown parent, whose refinements do not apply to its members.
                let is_parent = found.path.steps().len() < expression.steps().len();
                if is_parent || is_undecided(found.value) {
                    configured.undecided.push(found.path);
                } else if found.value.is_null() {
                    configured.unset.push(found.path.to_string());
                } else {
                    configured.set.push(found.path);
                }
            }
        }
        configured
    }

    /// As [`Self::configured`], with the validated attribute first, unless the whole schema is validated.
    pub(crate) fn configured_with_own(&self, expressions: &[PathExpression]) -> Configured {
        let mut all = Configured::default();
        if !self.path.is_root() {
            if is_undecided(self.value) {
                all.undecided.push(self.path.clone());
            } else if self.value.is_null() {
                all.unset.push(self.path.to_string());
            } else {
                all.set.push(self.path.clone());
            }
        }
        let others = self.configured(expressions);
        all.set.extend(others.set);
        all.unset.extend(others.unset);
        all.undecided.extend(others.undecided);
        all
    }
}
