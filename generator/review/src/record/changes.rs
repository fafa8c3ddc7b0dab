//! The differences between an accepted sheet and the present one.

use super::Accepted;
use crate::row::Row;
use gen_lower::report::one_line;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// One row that differs.
#[derive(Clone, Debug, Serialize)]
pub struct Change {
    pub row: String,
    /// What the row stated; `None` if it is new.
    pub before: Option<String>,
    /// `None` if the row is gone.
    pub now: Option<String>,
    /// Whether the model decides otherwise, and whether the document's schemas differ.
    pub decision: bool,
    pub schema: bool,
    pub removed_sentences: Vec<String>,
    pub added_sentences: Vec<String>,
}

impl Change {
    pub fn between(accepted: &[Accepted], rows: &[Row]) -> Vec<Self> {
        let mut earlier =
            BTreeMap::from_iter(accepted.iter().map(|accepted| (&accepted.row, accepted)));
        let mut changes = Vec::new();
        for now in Accepted::all(rows) {
            let change = Self::of(earlier.remove(&now.row), Some(&now));
            if change.decision || change.is_of_evidence() {
                changes.push(change);
            }
        }
        let gone = earlier
            .into_values()
            .filter(|before| !before.decision.is_empty());
        changes.extend(gone.map(|before| Self::of(Some(before), None)));
        without_removed_members(changes)
    }

    /// Whether the document says something else, or has something new that the provider does not use.
    pub(crate) fn is_of_evidence(&self) -> bool {
        let has_other_sentences =
            !self.added_sentences.is_empty() || !self.removed_sentences.is_empty();
        self.schema || has_other_sentences || self.before.is_none() && !self.decision
    }

    /// The record is a file that anyone may have edited, so its text is made harmless again.
    fn of(before: Option<&Accepted>, now: Option<&Accepted>) -> Self {
        let only_in = |side: Option<&Accepted>, other: Option<&Accepted>| {
            let known = BTreeSet::from_iter(other.into_iter().flat_map(|other| &other.quotes));
            let sentences = side.into_iter().flat_map(|side| &side.quotes);
            Vec::from_iter(
                sentences
                    .filter(|sentence| !known.contains(sentence))
                    .map(|sentence| one_line(sentence)),
            )
        };
        let decision =
            |side: Option<&Accepted>| side.map(|side| side.decision.clone()).unwrap_or_default();
        let both = before.zip(now);
        Self {
            row: now
                .or(before)
                .map(|accepted| one_line(&accepted.row))
                .unwrap_or_default(),
            before: before.map(|before| one_line(&before.text)),
            now: now.map(|now| now.text.clone()),
            decision: decision(before) != decision(now),
            schema: both.is_some_and(|(before, now)| before.schema != now.schema),
            removed_sentences: if now.is_some() {
                only_in(before, now)
            } else {
                Vec::new()
            },
            added_sentences: only_in(now, before),
        }
    }
}

/// The members of a removed object need no lines of their own.
fn without_removed_members(mut changes: Vec<Change>) -> Vec<Change> {
    let removed = changes.iter().filter(|change| change.now.is_none());
    let removed = BTreeSet::from_iter(removed.map(|change| change.row.clone()));
    changes.retain(|change| {
        let outer = change.row.rsplit_once('.').map(|(outer, _)| outer);
        change.now.is_some() || !outer.is_some_and(|outer| removed.contains(outer))
    });
    changes
}
