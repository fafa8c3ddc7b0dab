//! Compares a provider with the one before an edit of its mapping, for `gen set`.

use super::{Review, Subject, Verdict};
use crate::decisions::{Definition, Managed, Unmanaged};
use crate::print::{GAP, short_lines};
use crate::record::{Change, Record};
use crate::row::{Detail, Label};
use crate::spelling::first_words;
use gen_lower::report::Analysis;
use gen_model::model::Provider;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// The most sheets whose fine print is looked up. A brief report shows fewer.
const MOST_SHORTENED: usize = 5;
const MOST_NAMES: usize = 10;

impl Verdict {
    /// The sheets of the types that differ, checked against those before.
    pub fn of_edit(before: &Analysis, after: &Analysis) -> Self {
        let subjects = differing(&before.model, &after.model);
        let (empty, proven) = (Record::default(), BTreeSet::new());
        let record = Review::new(before, &empty, &proven).accepting(&subjects);
        let review = Review::new(after, &record, &proven);
        let mut verdict = review.verdict(Some(&subjects));
        for review in [&Review::new(before, &empty, &proven), &review] {
            let changed = verdict
                .changed
                .iter()
                .filter_map(|name| review.managed(name));
            let rows = changed
                .take(MOST_SHORTENED)
                .flat_map(|one| review.rows(one, Detail::Brief));
            for row in rows {
                verdict.fine_print.extend(row.fine_print);
                verdict.fine_print.extend(row.unsaid);
                let clauses = row.shortened.into_iter();
                verdict
                    .rewordings
                    .extend(clauses.map(|clause| (clause.text, clause.brief)));
            }
        }
        verdict
    }

    /// Keeps the first `most` changes of each sheet that its users notice, each with only the clauses that differ.
    /// Returns how many others of that kind it has dropped. The sample requests of `sampled` show its new follow-ups.
    pub fn shorten(&mut self, most: usize, sampled: Option<&str>) -> usize {
        let mut dropped = 0;
        for (name, changes) in &mut self.changes {
            // What no row states is shown only if it is all that has changed.
            if changes.iter().any(is_stated) {
                changes.retain(is_stated);
            }
            changes.retain(|change| change.decision);
            if sampled == Some(name.as_str()) {
                changes.retain(|change| {
                    change.before.is_some() || label(change) != <&str>::from(Label::Then)
                });
            }
            let count = changes.len();
            drop_members_of_new_objects(changes);
            changes.truncate(most);
            dropped += count - changes.len();
            for change in changes {
                change.added_sentences.clear();
                change.removed_sentences.clear();
                if change.now.is_none() && label(change) == <&str>::from(Label::Attribute) {
                    // What a removed attribute was no longer matters.
                    change.before = Some(String::new());
                    change.fields.clear();
                } else if is_stated(change) {
                    change.fields.clear();
                    keep_differing_clauses(change, &self.fine_print, &self.rewordings);
                }
            }
        }
        self.changes.retain(|_, changes| !changes.is_empty());
        self.changed.retain(|name| self.changes.contains_key(name));
        self.join_alike();
        dropped
    }

    /// The first `most` sheets of a shortened verdict, with one line for each change.
    pub fn short_differences(&self, most: usize) -> String {
        let sheets = self.changes.iter().take(most);
        let sheets = sheets
            .map(|(name, changes)| format!("== {name}\n{}\n", short_lines(changes).join("\n")));
        sheets.collect()
    }

    /// Gives the sheets with the same changes one entry, named `pet, owner`.
    fn join_alike(&mut self) {
        let mut groups = BTreeMap::<String, (Vec<String>, Vec<Change>)>::new();
        for (name, changes) in std::mem::take(&mut self.changes) {
            let text = serde_json::json!(changes).to_string();
            groups
                .entry(text)
                .or_insert((Vec::new(), changes))
                .0
                .push(name);
        }
        let groups = groups.into_values();
        self.changes = groups
            .map(|(names, changes)| (first_words(names, MOST_NAMES), changes))
            .into_map();
        self.changed = self.changes.keys().cloned().collect();
    }
}

fn drop_members_of_new_objects(changes: &mut Vec<Change>) {
    let new = changes.iter().filter(|change| change.before.is_none());
    let new = BTreeSet::from_iter(new.map(|change| change.row.clone()));
    changes.retain(|change| {
        let outer = change.row.rsplit_once('.').map(|(outer, _)| outer);
        !outer.is_some_and(|outer| new.contains(outer))
    });
}

/// Makes `…; forces replacement` and `…` of `string, required; forces replacement` and `string, required`.
fn keep_differing_clauses(
    change: &mut Change,
    fine_print: &BTreeSet<String>,
    rewordings: &BTreeMap<String, String>,
) {
    let clauses = |text: &Option<String>| {
        let all = text.iter().flat_map(|text| text.split("; "));
        all.filter(|clause| !fine_print.contains(*clause))
            .map(|clause| {
                rewordings
                    .get(clause)
                    .map_or(clause, String::as_str)
                    .to_owned()
            })
            .collect::<Vec<_>>()
    };
    let (before, now) = (clauses(&change.before), clauses(&change.now));
    let only_in = |own: &[String], other: &[String]| {
        let (common, differing): (Vec<_>, Vec<_>) = own.iter().partition(|one| other.contains(one));
        let gap = (!common.is_empty()).then_some(GAP);
        let differing = differing.into_iter().map(String::as_str);
        Vec::from_iter(gap.into_iter().chain(differing)).join("; ")
    };
    let (removed, added) = (only_in(&before, &now), only_in(&now, &before));
    // Otherwise only the fine print or the order has changed.
    if removed != added {
        change.before = change.before.take().and(Some(removed));
        change.now = change.now.take().and(Some(added));
    }
}

fn label(change: &Change) -> &str {
    change.row.split([' ', '.']).next().unwrap_or_default()
}

/// Whether the texts of a row show a decision about the type itself, not one about its data sources.
fn is_stated(change: &Change) -> bool {
    let texts = [&change.before, &change.now].map(|text| text.as_deref().unwrap_or_default());
    let is_secondary = [Label::Unused, Label::Dropped]
        .map(<&str>::from)
        .contains(&label(change));
    change.decision && texts[0] != texts[1] && !is_secondary && !change.row.starts_with("data.")
}

/// The provider, and the types of `after` that are not the same in `before`.
fn differing(before: &Provider, after: &Provider) -> Vec<Subject> {
    let is_new = |one: &Unmanaged<'_>| match one.definition {
        Definition::DataSource(source) => before.data_sources.get(one.type_name) != Some(source),
        Definition::Action(action) => before.actions.get(one.type_name) != Some(action),
        Definition::Ephemeral(resource) => before.ephemeral.get(one.type_name) != Some(resource),
    };
    let are_all_affected = before.extensions != after.extensions
        || before.data_sources.len() != after.data_sources.len();
    let resources = Managed::all(after).filter(|managed| {
        are_all_affected
            || before.resources.get(managed.type_name) != Some(managed.resource)
            || managed.data_sources().iter().any(is_new)
    });
    let others = Unmanaged::all(after).filter(is_new).map(Unmanaged::address);
    let names = resources
        .map(|managed| managed.type_name.to_owned())
        .chain(others);
    names
        .map(Subject::Resource)
        .chain([Subject::Provider])
        .collect()
}
