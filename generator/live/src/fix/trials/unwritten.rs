//! Reports the lines that the experiment suggests and `--fix` does not write, each with the reason. For example:
//!
//! ```text
//! still required, although the server accepts a create without `rank`: the provider finds the object by its required values
//! ```
//!
//! The others are a `replace` or a `computed` with too little evidence, a query for the read that could not be added, an
//! argument that stays optional although the server demands it, and the limits of a new `find`.

use super::ResourceTest;
use crate::draft::Addition;
use crate::fix::derive::{self, Fix};
use crate::outcome::{Key, Outcome, Step};
use crate::plan::TestPlan;
use gen_model::model::Presence;
use std::collections::BTreeMap;

pub(super) const ONE_VARIANT: &str = "the test has tried only one variant of the resource";

impl ResourceTest<'_, '_> {
    /// Adds each line to the `remedies` of the failure that it would end, or else to the notes.
    pub(super) fn report_unwritten(
        &self,
        outcome: &mut Outcome,
        remedies: &mut BTreeMap<Key, Vec<Addition>>,
    ) {
        let Some(test_plan) = self.test_plan() else {
            return;
        };
        self.report_replacements(&test_plan, outcome, remedies);
        self.report_counters(&test_plan, outcome);
        // Some responses have a property only if a query parameter of the read asks for it.
        if let Some(read_query) = derive::selection(&self.table, &self.best.analysis, &test_plan) {
            outcome.note(self.suggestion(&read_query));
        }
        // These notes explain decisions that only a full run with `--fix` takes.
        if self.fixer.borrow().may_write() && !self.context.effort.is_quick {
            outcome
                .notes
                .extend(self.notes_on_still_required(&test_plan));
            outcome
                .notes
                .extend(self.notes_on_still_optional(&test_plan));
            outcome.notes.extend(self.note_on_find(&test_plan));
        }
    }

    /// The arguments that the server may be unable to update, where the evidence is too weak to force replacement.
    fn report_replacements(
        &self,
        test_plan: &TestPlan,
        outcome: &mut Outcome,
        remedies: &mut BTreeMap<Key, Vec<Addition>>,
    ) {
        for fix in
            derive::replacements_for_ignored_updates(&self.table, &self.best.analysis, test_plan)
        {
            let path = fix.attribute_path().unwrap_or_default();
            if outcome.has_failed(Step::Update, path) {
                let lines = remedies.entry((Step::Update, path.to_owned())).or_default();
                if lines.is_empty() {
                    *lines = self.fixer.borrow().additions_for(self.type_name, &fix);
                }
            } else if !outcome.is_proven(Step::Update, path) {
                outcome.note(self.suggestion(&fix));
            }
        }
    }

    /// Suggests `computed` for each *counter*: an argument that no write has stored, and that grows with each write or
    /// differs between objects. A check that has shown that the server stores it rules that out.
    fn report_counters(&self, test_plan: &TestPlan, outcome: &mut Outcome) {
        for mut counter in derive::counters(&self.table, &self.best.analysis, test_plan) {
            let path = counter.fix.attribute_path().unwrap_or_default();
            if self.context.effort.is_quick
                || outcome.is_proven(Step::Create, path)
                || outcome.is_proven(Step::Update, path)
            {
                continue;
            }
            if let Some(doubt) = counter.doubt {
                counter.fix.evidence += &format!(", but {doubt}");
            }
            outcome.note(self.suggestion(&counter.fix));
        }
    }

    pub(super) fn suggestion(&self, fix: &Fix) -> String {
        format!("consider {}  # {}", self.line_text(fix), fix.evidence)
    }

    /// One note for each reason why arguments stay required, although a raw create has worked without them.
    fn notes_on_still_required(&self, test_plan: &TestPlan) -> Vec<String> {
        let mut by_reason = BTreeMap::<&str, Vec<&str>>::new();
        for (path, reason) in &self.still_required {
            if is_required(test_plan, path) {
                by_reason.entry(reason).or_default().push(path);
            }
        }
        let note = |(reason, paths): (&str, Vec<&str>)| {
            let paths = paths.join("`, `");
            format!(
                "still required, although the server accepts a create without `{paths}`: {reason} ({})",
                self.create_without_required
            )
        };
        let mut notes = Vec::from_iter(by_reason.into_iter().map(note));
        if let Some(name) = &test_plan.name
            && is_required(test_plan, name)
            && !self.still_required.is_empty()
        {
            notes.push(format!(
                "no create was tried without `{name}`, because the test gives every object a name"
            ));
        }
        notes
    }

    /// One note for each optional argument that the test had to add before the server accepted a create.
    fn notes_on_still_optional(&self, test_plan: &TestPlan) -> Vec<String> {
        let adjustments = self.context.adjustments(self.type_name);
        let mut added = adjustments.added.clone();
        added.retain(|path| !is_required(test_plan, path));
        let note = |path: &String| {
            let reason = if test_plan.has_variants() {
                ONE_VARIANT
            } else if !self.table.demanded.contains(path) {
                "the error does not show that every create needs it"
            } else {
                "the mapping has other settings for it, or `required` did not help"
            };
            // Such as "a create without `rank`".
            let rejected = adjustments.rejected(path, &format!("`{path}`"));
            let rejection_naming_it = adjustments.demands.get(path);
            let evidence = rejection_naming_it
                .map(|demand| format!(" ({})", demand.evidence))
                .unwrap_or_default();
            format!("still optional, although the server rejects {rejected}: {reason}{evidence}")
        };
        added.iter().map(note).collect()
    }

    /// Names the arguments that a new `find` does not compare when it picks the new object from the list.
    fn note_on_find(&self, test_plan: &TestPlan) -> Option<String> {
        let find = test_plan.resource.find.as_ref()?;
        let mut paths = derive::distinguishing_arguments(test_plan);
        // `among` has the arguments that it does compare.
        paths.retain(|path| find.among.values().all(|compared| compared != path));
        if paths.is_empty() || !self.has_new_find() {
            return None;
        }
        let paths = paths.join("`, `");
        Some(format!(
            "`find` cannot distinguish objects that differ only in `{paths}`: it compares the required values that the list returns"
        ))
    }
}

fn is_required(test_plan: &TestPlan, path: &str) -> bool {
    test_plan
        .attribute(path)
        .is_some_and(|attribute| attribute.presence == Presence::Required)
}
