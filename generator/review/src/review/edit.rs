//! Compares a provider with the one before an edit of its mapping, for `gen set`.

use super::{Review, Subject, Verdict};
use crate::decisions::{Definition, Managed, Unmanaged};
use crate::record::{Change, Record};
use crate::row::Label;
use gen_lower::report::Analysis;
use gen_model::model::Provider;
use std::collections::BTreeSet;

impl Verdict {
    /// The sheets of the types that differ, checked against those before.
    pub fn of_edit(before: &Analysis, after: &Analysis) -> Self {
        let subjects = differing(&before.model, &after.model);
        let (empty, proven) = (Record::default(), BTreeSet::new());
        let record = Review::new(before, &empty, &proven).accepting(&subjects);
        Review::new(after, &record, &proven).verdict(Some(&subjects))
    }

    /// Keeps the first `most` changes of each sheet that its users notice, without quotes and fields of the model. Returns
    /// how many others of that kind it has dropped.
    pub fn shorten(&mut self, most: usize) -> usize {
        let mut dropped = 0;
        for changes in self.changes.values_mut() {
            // What no row states is shown only if it is all that has changed.
            if changes.iter().any(is_stated) {
                changes.retain(is_stated);
            }
            changes.retain(|change| change.decision);
            dropped += changes.len().saturating_sub(most);
            changes.truncate(most);
            for change in changes {
                change.added_sentences.clear();
                change.removed_sentences.clear();
                if is_stated(change) {
                    change.fields.clear();
                }
            }
        }
        self.changes.retain(|_, changes| !changes.is_empty());
        self.changed.retain(|name| self.changes.contains_key(name));
        dropped
    }
}

/// Whether the texts of a row show a decision about the type itself, not one about its data sources.
fn is_stated(change: &Change) -> bool {
    let texts = [&change.before, &change.now].map(|text| text.as_deref().unwrap_or_default());
    let label = change.row.split([' ', '.']).next().unwrap_or_default();
    let is_secondary = [Label::Unused, Label::Dropped]
        .map(<&str>::from)
        .contains(&label);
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
