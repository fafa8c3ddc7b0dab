//! Analyses the document with a mapping that has further entries and is not written: a *draft*.
//!
//! To see what `unwrap: data` does for `widget`, the line is inserted into the text of the user's mapping, along with
//! the additions that the run has accepted. The result is analysed like any mapping. If a fix affects only one
//! resource, an earlier analysis (`reusable`) supplies the others, which is faster.

use super::Fixer;
use crate::draft::{Addition, Draft, EMPTY_OVERLAY, edit, split};
use crate::fix::derive::{self, Derived, Drafts, Fix, Refusal};
use crate::fix::scope::has_entry_for;
use crate::plan::TestPlan;
use crate::table::Table;
use gen_lower::report::Analysis;
use std::rc::Rc;

impl Fixer<'_> {
    /// Analyses the document with these fixes, which override the user's entries.
    pub fn trial(
        &self,
        type_name: &str,
        fixes: &[Fix],
        reusable: Option<&Analysis>,
    ) -> Option<Analysis> {
        if !fixes.iter().all(|fix| self.is_printable(fix)) {
            return None;
        }
        self.draft(type_name, &self.additions_with(type_name, fixes), reusable)
    }

    /// The analysis without the resource's temporary entry. It may lack the resource.
    pub fn without_assumption(&self, type_name: &str) -> Rc<Analysis> {
        if self.is_assumed(type_name)
            && let Some(analysis) = self.trial(type_name, &[], None)
        {
            return Rc::new(analysis);
        }
        self.analysis.clone()
    }

    /// Derives the entries that the experiment's `table` calls for in addition to `earlier_fixes`, which `analysis` already
    /// includes.
    pub fn derive(
        &self,
        type_name: &str,
        table: &Table,
        earlier_fixes: &[Fix],
        analysis: Rc<Analysis>,
    ) -> Derived {
        let drafts = ResourceDrafts {
            fixer: self,
            type_name,
            earlier_fixes,
            before: &analysis,
        };
        derive::derive(table, analysis.clone(), &drafts)
    }

    /// `refresh: list`, if `table` shows it to be safe for `analysis`, which includes `earlier_fixes`. Only the experiment
    /// of `--fix` compares lists with reads.
    pub fn refresh(
        &self,
        type_name: &str,
        table: &Table,
        earlier_fixes: &[Fix],
        analysis: &Analysis,
    ) -> Option<Fix> {
        if !self.may_write() {
            return None;
        }
        let drafts = ResourceDrafts {
            fixer: self,
            type_name,
            earlier_fixes,
            before: analysis,
        };
        derive::refresh(table, analysis, &drafts)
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
        let (actions, mut entries) = split(additions);
        let short = self.analysis.short(type_name);
        let assumed_for_others = self.assumed.iter().filter(|entry| entry.keys[1] != short);
        entries.extend(assumed_for_others.cloned());
        let overlay = match actions.get(self.saved_actions..) {
            None | Some([]) => None,
            Some(unsaved) => edit::apply(EMPTY_OVERLAY, unsaved),
        };
        // `apply` fails if the user has set one of the keys. Such a fix is never written, but can be tried and suggested.
        let mapping = edit::apply(&rebuild.mapping, &entries)
            .or_else(|| edit::overrule(&rebuild.mapping, &entries))?;
        (rebuild.analyse)(&Draft {
            mapping: &mapping,
            overlay: overlay.as_deref(),
            change: reusable.map(|analysis| (analysis, type_name)),
        })
    }
}

/// Builds the drafts of one resource for the rules of `derive`.
struct ResourceDrafts<'a> {
    fixer: &'a Fixer<'a>,
    type_name: &'a str,
    earlier_fixes: &'a [Fix],
    /// The analysis that includes `earlier_fixes`.
    before: &'a Analysis,
}

impl Drafts for ResourceDrafts<'_> {
    fn analyse(&self, fixes: &[Fix]) -> Result<Analysis, Refusal> {
        let (fixer, type_name) = (self.fixer, self.type_name);
        let all_fixes = [self.earlier_fixes, fixes].concat();
        // An earlier fix that overrides the user's entry is only suggested, and must not block the new ones.
        let mut to_write = all_fixes.clone();
        to_write.retain(|fix| fixes.contains(fix) || fixer.can_add(type_name, fix));
        if !fixer.can_write(&fixer.additions_with(type_name, &to_write)) {
            return Err(Refusal::Taken);
        }
        let reusable = fixes.iter().all(Fix::is_local).then_some(self.before);
        match fixer.trial(type_name, &all_fixes, reusable) {
            Some(analysis) if self.keeps_resources(&analysis) => Ok(analysis),
            _ => Err(Refusal::Invalid),
        }
    }

    fn test_plan(&self, analysis: &Analysis) -> Option<TestPlan> {
        let options = &self.fixer.context.options;
        options.planner(analysis).test_plan(self.type_name)
    }
}

impl ResourceDrafts<'_> {
    /// Whether `after` still has every resource, except those that the run began by only assuming.
    fn keeps_resources(&self, after: &Analysis) -> bool {
        let assumed = &self.fixer.context.options.searches.assumed;
        self.before.model.resources.keys().all(|type_name| {
            after.model.resources.contains_key(type_name)
                || has_entry_for(assumed, self.fixer.analysis.short(type_name))
        })
    }
}
