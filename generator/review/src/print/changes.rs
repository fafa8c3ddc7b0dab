//! The lines that show how a sheet differs from the accepted one.

use super::Line;
use super::quotes::Passage;
use crate::behaviour::is_digest;
use crate::record::{Change, FieldChange};
use crate::row::heading;
use crate::spelling::word;
use gen_lower::report::one_line;
use serde_json::Value as Json;
use std::collections::HashSet;

pub fn lines(changes: &[Change]) -> Vec<Line> {
    let mut lines = Vec::new();
    for change in changes {
        lines.extend(statements(change).into_iter().map(Line::Own));
        let sides = [
            ("- ", &change.removed_sentences),
            ("+ ", &change.added_sentences),
        ];
        for (sign, sentences) in sides
            .into_iter()
            .filter(|(_, sentences)| !sentences.is_empty())
        {
            lines.push(Line::Quoted(Passage {
                lead: format!("  {sign}"),
                sentences: sentences.clone(),
                omitted: 0,
            }));
        }
    }
    lines
}

/// The row's key, with its label as the text has it.
fn title(change: &Change) -> String {
    match change.row.split_once(' ') {
        Some((label, subject)) => format!("{} {subject}", heading(label)),
        None => heading(&change.row).to_owned(),
    }
}

fn statements(change: &Change) -> Vec<String> {
    let row = title(change);
    let (mut lines, side) = match (&change.before, &change.now) {
        (Some(before), Some(now)) => (modification(change, before, now), None),
        (None, now) => (
            vec![format!("{row}: new")],
            now.as_ref().map(|now| ('+', now)),
        ),
        (Some(before), None) => (vec![format!("{row}: removed")], Some(('-', before))),
    };
    match side {
        Some((sign, text)) if !text.is_empty() => lines.push(format!("  {sign} {text}")),
        _ if change.now.is_none() => {}
        _ => lines.extend(fields(&change.fields)),
    }
    lines
}

fn modification(change: &Change, before: &str, now: &str) -> Vec<String> {
    let row = title(change);
    let is_reworded = before != now && !before.is_empty() && !now.is_empty();
    if is_reworded && (change.decision || change.schema) {
        let [removed, added] = difference(before, now);
        return vec![row, format!("  - {removed}"), format!("  + {added}")];
    }
    let cause = if change.decision && change.fields.is_empty() {
        "a nested attribute or a hidden value has changed"
    } else if change.schema {
        "the document has changed its type, its allowed values or whether it is required"
    } else {
        return vec![row];
    };
    vec![format!("{row}: {cause}"), format!("    {now}")]
}

/// `model: connection.retries: 5 -> 0; connection.timeout: (default) -> 10`
fn fields(changes: &[FieldChange]) -> Option<String> {
    const MOST: usize = 12;
    let mut shown = Vec::from_iter(changes.iter().take(MOST).map(field));
    if changes.len() > MOST {
        shown.push(format!(
            "{} more, which `--format json` has",
            changes.len() - MOST
        ));
    }
    (!shown.is_empty()).then(|| format!("  model: {}", one_line(&shown.join("; "))))
}

fn field(change: &FieldChange) -> String {
    let name = word(&change.field);
    let sides = [&change.before, &change.now];
    if sides
        .iter()
        .all(|side| side.as_ref().is_some_and(is_digest))
    {
        return format!("{name} has changed");
    }
    let [before, now] = sides.map(|side| side.as_ref().map_or("(default)".to_owned(), value));
    let [before, now] = difference(&before, &now);
    format!("{name}: {before} -> {now}")
}

fn value(stored: &Json) -> String {
    let member = |(name, inner): (&String, &Json)| format!("{}: {}", word(name), value(inner));
    match stored {
        _ if is_digest(stored) => "(set)".to_owned(),
        Json::String(text) => word(text),
        Json::Array(elements) => format!(
            "[{}]",
            Vec::from_iter(elements.iter().map(value)).join(", ")
        ),
        Json::Object(members) => format!(
            "{{{}}}",
            Vec::from_iter(members.iter().map(member)).join(", ")
        ),
        scalar => scalar.to_string(),
    }
}

/// Two statements. Long ones have `…` for what they share, except beside a difference, so that both sides show its place.
fn difference(before: &str, now: &str) -> [String; 2] {
    const LONGEST_WHOLE: usize = 200;
    let statements = [before, now];
    if before.len().max(now.len()) <= LONGEST_WHOLE {
        return statements.map(str::to_owned);
    }
    let [before, now] = statements.map(clauses);
    let shortened = [without_common(&before, &now), without_common(&now, &before)];
    match shortened {
        [Some(before), Some(now)] if before != now => [before, now],
        _ => statements.map(str::to_owned),
    }
}

fn clauses(statement: &str) -> Vec<&str> {
    statement
        .split("; ")
        .flat_map(|part| part.split(", "))
        .collect()
}

/// Leaves out each clause that `other` has between the same neighbours. `None` if that leaves nothing.
fn without_common(clauses: &[&str], other: &[&str]) -> Option<String> {
    const GAP: &str = "…";
    let common: HashSet<_> = (0..other.len())
        .map(|index| with_neighbours(other, index))
        .collect();
    let mut shown = Vec::new();
    for (index, clause) in clauses.iter().enumerate() {
        if !common.contains(&with_neighbours(clauses, index)) {
            shown.push(*clause);
        } else if shown.last() != Some(&GAP) {
            shown.push(GAP);
        }
    }
    (shown != [GAP]).then(|| shown.join(", "))
}

fn with_neighbours<'t>(clauses: &[&'t str], index: usize) -> [Option<&'t str>; 3] {
    let previous = clauses[..index].last();
    [previous, clauses.get(index), clauses.get(index + 1)].map(|clause| clause.copied())
}
