//! Analyses the document with a mapping that has further entries and is not written: a *draft*.
//!
//! To see what `unwrap: data` does for `widget`, the line is inserted into the text of the user's mapping, along with
//! the additions that the run has accepted. The result is analysed like any mapping. If a fix affects only one
//! resource, an earlier analysis (`reusable`) supplies the others, which is faster.
//!
//! An *assumed* resource exists only through a temporary entry, with which the run tries out an unused create. A draft
//! for that resource leaves its temporary entry out, to show whether the fixes alone describe it.

use super::Fixer;
use crate::draft::{Addition, Draft, EMPTY_OVERLAY, edit, split};
use crate::fix::derive::Fix;
use gen_lower::report::Analysis;
use std::rc::Rc;

impl Fixer<'_> {
    /// The draft with the accepted additions and `fixes`, which may override the user's entries. `None` if it is
    /// invalid, or if a fix has a secret or a value that the test has made up.
    pub fn trial(
        &self,
        type_name: &str,
        fixes: &[Fix],
        reusable: Option<&Analysis>,
    ) -> Option<Analysis> {
        if !fixes.iter().all(|fix| self.has_no_private_value(fix)) {
            return None;
        }
        self.draft(type_name, &self.additions_with(type_name, fixes), reusable)
    }

    /// The analysis without the resource's temporary entry, if it has one. It may then lack the resource.
    pub fn without_assumption(&self, type_name: &str) -> Rc<Analysis> {
        if self.is_assumed(type_name)
            && let Some(analysis) = self.draft(type_name, &self.additions, None)
        {
            return Rc::new(analysis);
        }
        self.analysis.clone()
    }

    /// Analyses the document with `additions` that are about no single resource.
    pub(super) fn draft_for_all(&self, additions: &[Addition]) -> Option<Analysis> {
        let no_resource = "";
        self.draft(no_resource, additions, None)
    }

    /// Analyses the document with `additions`, and with the temporary entries of all resources but `type_name`.
    pub(super) fn draft(
        &self,
        type_name: &str,
        additions: &[Addition],
        reusable: Option<&Analysis>,
    ) -> Option<Analysis> {
        let rebuild = self.rebuild.as_ref()?;
        // An addition is either an OpenAPI Overlay action, which corrects the document, or a mapping entry.
        let (actions, mut entries) = split(additions);
        let short = self.analysis.short(type_name);
        let assumed_for_others = self
            .assumed
            .iter()
            .filter(|entry| resource_of(entry) != short);
        entries.extend(assumed_for_others.cloned());
        // Every analysis reads the saved actions from their file, and they must not be applied twice.
        let overlay = match actions.get(self.saved_actions..) {
            None | Some([]) => None,
            Some(unsaved) => edit::apply(EMPTY_OVERLAY, unsaved),
        };
        // `apply` fails if the user has set one of the keys. `overrule` replaces the user's value, so that such a fix
        // can be tried and suggested, although it is never written.
        let mapping = edit::apply(&rebuild.mapping, &entries)
            .or_else(|| edit::overrule(&rebuild.mapping, &entries))?;
        (rebuild.analyse)(&Draft {
            mapping: &mapping,
            overlay: overlay.as_deref(),
            change: reusable.map(|analysis| (analysis, type_name)),
        })
    }
}

/// `widget` for an entry below `resources.widget`.
fn resource_of(entry: &Addition) -> &str {
    &entry.keys[1]
}
