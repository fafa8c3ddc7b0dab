//! Validators of which attributes must or must not be set together.
//!
//! On a whole schema, each applies to the attributes that its expressions match; on an attribute, to that attribute as
//! well. An unknown value counts as neither set nor missing, unless Terraform knows that it is not null.

use super::names;
use crate::schema::validator::is_undecided;
use crate::schema::{Validation, Validator};
use crate::{AttributePath, Diagnostics, PathExpression};

fn collect<E: Into<PathExpression>>(
    expressions: impl IntoIterator<Item = E>,
) -> Vec<PathExpression> {
    expressions.into_iter().map(Into::into).collect()
}

fn joined(paths: &[AttributePath]) -> String {
    let texts: Vec<_> = paths.iter().map(ToString::to_string).collect();
    texts.join(", ")
}

/// An error at the first of `paths`, or of the whole block.
fn report(paths: &[AttributePath], summary: &str, detail: String, diagnostics: &mut Diagnostics) {
    match paths.first() {
        Some(path) if !path.is_root() => {
            diagnostics.attribute_error(path.clone(), summary, detail);
        }
        _ => diagnostics.error(summary, detail),
    }
}

/// An attribute that excludes others; for a whole schema, attributes that exclude each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConflictsWith(Vec<PathExpression>);

impl ConflictsWith {
    /// Conflicts with these attributes. A string names a sibling.
    pub fn new<E: Into<PathExpression>>(others: impl IntoIterator<Item = E>) -> Self {
        Self(collect(others))
    }
}

impl Validator for ConflictsWith {
    fn describe(&self) -> String {
        format!("not set together with {}", names(&self.0))
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.0.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let mut set = validation.configured(&self.0).set;
        if !validation.path.is_root() {
            if validation.value.is_null() || is_undecided(validation.value) || set.is_empty() {
                return;
            }
            set.insert(0, validation.path.clone());
        }
        if set.len() > 1 {
            let detail = format!(
                "These attributes cannot be set together: {}. Remove all but one.",
                joined(&set)
            );
            report(&set, "Conflicting attributes", detail, diagnostics);
        }
    }
}

/// An attribute that needs others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlsoRequires(Vec<PathExpression>);

impl AlsoRequires {
    /// Requires all of these attributes. A string names a sibling.
    pub fn new<E: Into<PathExpression>>(others: impl IntoIterator<Item = E>) -> Self {
        Self(collect(others))
    }
}

impl Validator for AlsoRequires {
    fn describe(&self) -> String {
        format!("set only together with {}", names(&self.0))
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.0.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        if validation.value.is_null() || is_undecided(validation.value) {
            return;
        }
        let missing = validation.configured(&self.0).unset;
        if !missing.is_empty() {
            let detail = format!(
                "When {} is set, these attributes must also be set: {}.",
                validation.path,
                missing.join(", ")
            );
            let own = std::slice::from_ref(validation.path);
            report(own, "Missing attributes", detail, diagnostics);
        }
    }
}

/// Attributes that are given all together or not at all; for a whole schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequiredTogether(Vec<PathExpression>);

impl RequiredTogether {
    /// Requires all of these attributes or none. A string names a sibling.
    pub fn new<E: Into<PathExpression>>(all: impl IntoIterator<Item = E>) -> Self {
        Self(collect(all))
    }
}

impl Validator for RequiredTogether {
    fn describe(&self) -> String {
        format!("set all together or not at all: {}", names(&self.0))
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.0.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let all = validation.configured_with_own(&self.0);
        if !all.set.is_empty() && !all.unset.is_empty() {
            let detail = format!(
                "When {} is set, these attributes must also be set: {}.",
                joined(&all.set),
                all.unset.join(", ")
            );
            report(&all.set, "Missing attributes", detail, diagnostics);
        }
    }
}

/// Attributes of which one at least is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AtLeastOneOf(Vec<PathExpression>);

impl AtLeastOneOf {
    /// Requires at least one of these attributes. A string names a sibling.
    pub fn new<E: Into<PathExpression>>(all: impl IntoIterator<Item = E>) -> Self {
        Self(collect(all))
    }
}

impl Validator for AtLeastOneOf {
    fn describe(&self) -> String {
        format!("set unless one of these is set: {}", names(&self.0))
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.0.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let all = validation.configured_with_own(&self.0);
        if all.set.is_empty() && all.undecided.is_empty() {
            let detail = format!(
                "At least one of these attributes must be set: {}.",
                all.unset.join(", ")
            );
            let own = std::slice::from_ref(validation.path);
            report(own, "Missing attributes", detail, diagnostics);
        }
    }
}

/// Attributes of which exactly one is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExactlyOneOf(Vec<PathExpression>);

impl ExactlyOneOf {
    /// Requires exactly one of these attributes. A string names a sibling.
    pub fn new<E: Into<PathExpression>>(all: impl IntoIterator<Item = E>) -> Self {
        Self(collect(all))
    }
}

impl Validator for ExactlyOneOf {
    fn describe(&self) -> String {
        format!(
            "set if and only if none of these is set: {}",
            names(&self.0)
        )
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.0.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let all = validation.configured_with_own(&self.0);
        if all.set.len() > 1 {
            let detail = format!(
                "Only one of these attributes can be set: {}. Remove all but one.",
                joined(&all.set)
            );
            report(&all.set, "Conflicting attributes", detail, diagnostics);
        } else if all.set.is_empty() && all.undecided.is_empty() {
            let detail = format!(
                "Exactly one of these attributes must be set: {}.",
                all.unset.join(", ")
            );
            let own = std::slice::from_ref(validation.path);
            report(own, "Missing attributes", detail, diagnostics);
        }
    }
}

/// Warns that a write-only alternative to the attribute exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreferWriteOnly(Vec<PathExpression>);

impl PreferWriteOnly {
    /// Recommends the attribute `write_only`. A string names a sibling.
    pub fn new(write_only: impl Into<PathExpression>) -> Self {
        Self(vec![write_only.into()])
    }
}

impl Validator for PreferWriteOnly {
    fn describe(&self) -> String {
        format!(
            "preferably replaced by {}, which is not stored",
            names(&self.0)
        )
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.0.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        use crate::schema::WriteOnlySupport::Supported;
        if validation.write_only != Supported || validation.value.is_null() {
            return;
        }
        let detail = format!(
            "Terraform stores this value in the state. Use the write-only attribute {} instead to keep it out of the state.",
            names(&self.0)
        );
        diagnostics.attribute_warning(
            validation.path.clone(),
            "A write-only attribute is available",
            detail,
        );
    }
}
