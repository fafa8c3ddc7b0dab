//! Builds the diagnostics for faults: responses of a provider that break Terraform's rules, and so are bugs in the
//! provider. Sensitive values are masked in the messages.

use super::trail::Trail;
use crate::{AttributePath, Diagnostics, Value};

/// The last sentence of each such diagnostic.
pub(super) const BUG: &str = "This is a bug in the provider; please report it to its developers.";

/// Collects the faults of one response, under one summary.
pub(super) struct Faults<'a> {
    type_name: &'a str,
    summary: &'static str,
    pub(super) diagnostics: Diagnostics,
}

/// Whether a diagnostic may print the values at the current path.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shown {
    Yes,
    /// Inside a sensitive attribute.
    Hidden,
}

impl Shown {
    /// The visibility inside `member`: hidden if the member is sensitive.
    pub(super) fn within(self, member: crate::schema::members::Member<'_>) -> Self {
        if member.is_sensitive() {
            Self::Hidden
        } else {
            self
        }
    }

    /// The visibility of the member's whole value: hidden if anything nested in it is sensitive.
    pub(super) fn whole(self, member: crate::schema::members::Member<'_>) -> Self {
        match member.nested() {
            Some((_, inside)) => self.inside(inside),
            None => self,
        }
    }

    /// The visibility of a whole object: hidden if any of its `members` is or contains a sensitive one.
    pub(super) fn inside(self, members: crate::schema::members::Members<'_>) -> Self {
        if members.has_sensitive() {
            Self::Hidden
        } else {
            self
        }
    }
}

impl<'a> Faults<'a> {
    pub(super) fn new(type_name: &'a str, summary: &'static str) -> Self {
        Self {
            type_name,
            summary,
            diagnostics: Diagnostics::new(),
        }
    }

    pub(super) fn at(&mut self, trail: &Trail<'_>, what: impl AsRef<str>) {
        self.at_path(trail.path(), what);
    }

    pub(super) fn at_path(&mut self, path: AttributePath, what: impl AsRef<str>) {
        let detail = format!("{}: {} {BUG}", self.type_name, what.as_ref());
        if path.is_root() {
            self.diagnostics.error(self.summary, detail);
        } else {
            self.diagnostics.attribute_error(path, self.summary, detail);
        }
    }
}

/// Formats a value for a diagnostic, masked if it is hidden.
pub(super) fn shown(value: &Value, shown: Shown) -> String {
    match (shown, value) {
        (Shown::Hidden, value) if !value.is_null() && !value.is_unknown() => {
            "(sensitive value)".to_owned()
        }
        _ => value.describe(),
    }
}
