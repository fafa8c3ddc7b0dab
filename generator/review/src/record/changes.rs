//! The differences between an accepted sheet and the present one.
//!
//! The model's parts decide whether the provider has changed, and the rows put that into words. Only a sheet that was
//! accepted without parts, in format 1, is judged by the digests of its rows.

use super::{Accepted, covers_model};
use crate::behaviour::{Fields, Parts, differing, respell_as_accepted};
use crate::prose;
use crate::row::{Label, Row};
use gen_lower::report::one_line;
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// One row or part that differs.
#[derive(Clone, Debug, Serialize)]
pub struct Change {
    pub row: String,
    /// What the row stated; `None` if it is new, and empty for a part that no row states.
    pub before: Option<String>,
    /// `None` if the row is gone.
    pub now: Option<String>,
    /// Whether the model decides otherwise, and whether the document's schemas differ.
    pub decision: bool,
    pub schema: bool,
    pub removed_sentences: Vec<String>,
    pub added_sentences: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) fields: Vec<FieldChange>,
    /// Whether the document says something else, or has something new that the provider does not use.
    #[serde(skip)]
    pub(crate) is_of_evidence: bool,
}

/// One field of the model that differs. It is `None` where it has its default.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct FieldChange {
    pub field: String,
    pub before: Option<Json>,
    pub now: Option<Json>,
}

/// A line as it was accepted, and as it is now.
type Pair<'a> = (Option<&'a Accepted>, Option<&'a Accepted>);

impl Change {
    pub(crate) fn between(accepted: &[Accepted], rows: &[Row], mut parts: Parts) -> Vec<Self> {
        respell(accepted, &mut parts);
        let has_parts = covers_model(accepted);
        let present = if has_parts {
            Accepted::all(rows.iter(), parts)
        } else {
            Accepted::all(rows.iter().filter(|row| !row.is_recent), Parts::new())
        };
        let pairs = pairs(accepted, &present);
        let is_same_model = has_parts
            && pairs
                .iter()
                .all(|(before, now)| model(*before) == model(*now));
        let mut changes = Vec::from_iter(pairs.into_iter().map(Self::of));
        if is_same_model {
            changes
                .iter_mut()
                .for_each(|change| change.decision = false);
        }
        changes.retain(|change| change.decision || change.is_of_evidence);
        without_implied(changes)
    }

    /// The record is a file that anyone may have edited, so its text is made harmless again.
    fn of((before, now): Pair<'_>) -> Self {
        let mut change = Self {
            row: now
                .or(before)
                .map(|line| one_line(&line.row))
                .unwrap_or_default(),
            before: before.map(|before| one_line(&before.text)),
            now: now.map(|now| now.text.clone()),
            decision: digest(before) != digest(now) || model(before) != model(now),
            schema: false,
            removed_sentences: Vec::new(),
            added_sentences: Vec::new(),
            fields: field_changes((before, now)),
            is_of_evidence: false,
        };
        match (before, now) {
            (Some(before), Some(now)) if before.is_row() && now.is_row() => {
                change.schema = before.schema != now.schema;
                change.removed_sentences = sentences_only_in(before, now);
                change.added_sentences = sentences_only_in(now, before);
                change.is_of_evidence = change.schema
                    || !change.removed_sentences.is_empty()
                    || !change.added_sentences.is_empty();
            }
            (None, Some(now)) => {
                change.added_sentences = sentences_only_in(now, &Accepted::default());
                change.is_of_evidence = !change.decision;
            }
            _ => {}
        }
        change
    }
}

/// Gives each part the fields that the release which has accepted it would have recorded.
fn respell(accepted: &[Accepted], parts: &mut Parts) {
    for line in accepted {
        if let (Some(before), Some(now)) = (&line.model, parts.get_mut(&line.row)) {
            respell_as_accepted(before, now);
        }
    }
}

fn model(line: Option<&Accepted>) -> Option<&Fields> {
    line?.model.as_ref()
}

fn digest(line: Option<&Accepted>) -> &str {
    line.map_or("", |line| &line.decision)
}

/// Pairs the lines by their keys, and a renamed security scheme by what the document says of it.
fn pairs<'a>(accepted: &'a [Accepted], present: &'a [Accepted]) -> Vec<Pair<'a>> {
    let mut unpaired = BTreeMap::from_iter(accepted.iter().map(|line| (&line.row, line)));
    let by_key = Vec::from_iter(present.iter().map(|now| (unpaired.remove(&now.row), now)));
    let mut pairs = Vec::new();
    for (mut before, now) in by_key {
        if before.is_none() && is_scheme(now) {
            let mut former = unpaired.values().copied();
            before = former.find(|line| is_scheme(line) && line.quotes == now.quotes);
        }
        pairs.push((before, Some(now)));
    }
    pairs.extend(unpaired.into_values().map(|before| (Some(before), None)));
    pairs
}

fn is_scheme(line: &Accepted) -> bool {
    let label: &str = Label::Scheme.into();
    line.row.split(' ').next() == Some(label)
}

fn sentences_only_in(line: &Accepted, other: &Accepted) -> Vec<String> {
    if line.quotes == other.quotes {
        return Vec::new();
    }
    let is_known = |sentence: &str| {
        other
            .quotes
            .iter()
            .any(|known| prose::is_same(known, sentence))
    };
    let sentences = line.quotes.iter().map(String::as_str);
    sentences
        .filter(|sentence| !is_known(sentence) && !is_boilerplate(sentence, &line.row))
        .map(one_line)
        .collect()
}

/// "OK", "Successful response", or "The name." in the row `attribute name`.
fn is_boilerplate(sentence: &str, row: &str) -> bool {
    const FILLERS: &str = "a an the ok success successful successfully operation response";
    let (words, known) = (
        prose::words(sentence),
        prose::words(&format!("{FILLERS} {row}")),
    );
    sentence.is_ascii() && !words.is_empty() && words.iter().all(|word| known.contains(word))
}

fn field_changes((before, now): Pair<'_>) -> Vec<FieldChange> {
    let none = Fields::new();
    let (before, now) = (model(before).unwrap_or(&none), model(now).unwrap_or(&none));
    let changes = differing(before, now).map(|field| FieldChange {
        field: one_line(field),
        before: before.get(field).cloned(),
        now: now.get(field).cloned(),
    });
    changes.collect()
}

/// Leaves out what goes with something else: the members of a removed object, and the parts of a resource's data source
/// that come or go with that data source or with the resource's attribute.
fn without_implied(mut changes: Vec<Change>) -> Vec<Change> {
    let keys = |test: fn(&Change) -> bool| {
        let found = changes.iter().filter(|change| test(change));
        BTreeSet::from_iter(found.map(|change| change.row.clone()))
    };
    let added = keys(|change| change.before.is_none());
    let removed = keys(|change| change.now.is_none());
    changes.retain(|change| match (&change.before, &change.now) {
        (_, None) => {
            let outer = change.row.rsplit_once('.').map(|(outer, _)| outer);
            let is_member = outer.is_some_and(|outer| removed.contains(outer));
            !is_member && !is_data_part_of(&change.row, &removed)
        }
        (None, _) => !is_data_part_of(&change.row, &added),
        _ => true,
    });
    changes
}

/// `data.pets attribute size` belongs to `data.pets` and to `attribute size`.
fn is_data_part_of(key: &str, owners: &BTreeSet<String>) -> bool {
    let Some((source, part)) = key.split_once(' ') else {
        return false;
    };
    source.starts_with("data.") && (owners.contains(source) || owners.contains(part))
}
