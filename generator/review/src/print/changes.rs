//! The lines that show how a sheet differs from the accepted one.

use super::Line;
use super::quotes::Passage;
use crate::behaviour::is_digest;
use crate::record::{Change, FieldChange};
use crate::row::{Label, heading};
use crate::spelling::word;
use gen_lower::report::one_line;
use serde_json::Value as Json;
use std::collections::{HashMap, HashSet};

/// The start of the names of fields of the model, each with the start of the keys of the rows that state them.
const STATED_BY_ROWS: [(&str, &str); 2] = [("jq.", "jq "), ("mapping.sets.", "then ")];

/// Stands for the clauses that have not changed.
pub const GAP: &str = "…";

/// The fields of the state upgrades, whose steps mean nothing to a reader.
const UPGRADES: &str = "state.upgrades.";

pub fn lines(changes: &[Change]) -> Vec<Line> {
    let mut lines = Vec::new();
    for group in groups(changes) {
        let change = group[0];
        if repeats_rows(change, changes) {
            continue;
        }
        let statements = statements(change, &group_title(&group));
        lines.extend(statements.into_iter().map(Line::Own));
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

/// The changes of an edit, each on one line if its row states it: `attribute name: optional -> required`.
pub fn short_lines(changes: &[Change]) -> Vec<String> {
    let mut lines = Vec::new();
    for group in groups(changes) {
        let (change, title) = (group[0], group_title(&group));
        if let Some(summary) = summary(change) {
            lines.push(format!("{title}: {summary}"));
        } else if !repeats_rows(change, changes) {
            lines.extend(statements(change, &title));
        }
    }
    lines
}

fn summary(change: &Change) -> Option<String> {
    let now = change.now.as_deref().filter(|now| !now.is_empty())?;
    let Some(before) = &change.before else {
        return Some(format!("new, {now}"));
    };
    if !is_reworded(change) {
        return None;
    }
    Some(match [before.as_str(), now].map(without_gap) {
        ["", now] => format!("+ {now}"),
        [before, ""] => format!("- {before}"),
        [before, now] => format!("{before} -> {now}"),
    })
}

fn without_gap(statement: &str) -> &str {
    let rest = statement.strip_prefix(GAP);
    rest.map_or(statement, |rest| rest.trim_start_matches("; "))
}

/// Whether it has only fields of the model, such as those of `then`, which rows such as `then POST /a` state in words.
fn repeats_rows(change: &Change, all: &[Change]) -> bool {
    let has_text = [&change.before, &change.now]
        .into_iter()
        .flatten()
        .any(|text| !text.is_empty());
    let has_row = |label: &str| all.iter().any(|other| other.row.starts_with(label));
    let is_below = |other: &Change| {
        let label = other.row.split_once(' ').map(|(label, _)| label);
        label == Some(&change.row) && (other.before.is_none() || other.now.is_none())
    };
    let is_stated = |one: &FieldChange| {
        let mut stating = STATED_BY_ROWS.iter();
        stating.any(|(field, label)| one.field.starts_with(field) && has_row(label))
    };
    let has_only_stated = !change.fields.is_empty() && change.fields.iter().all(is_stated);
    !has_text && (has_only_stated || all.iter().any(is_below))
}

/// The row's key, with its label as the text has it.
fn title(change: &Change) -> String {
    match change.row.split_once(' ') {
        Some((label, subject)) => format!("{} {subject}", heading(label)),
        None => heading(&change.row).to_owned(),
    }
}

/// The changes in their order, except that many rows of one kind which have changed alike stand together.
fn groups(changes: &[Change]) -> Vec<Vec<&Change>> {
    const FEWEST_GROUPED: usize = 3;
    let mut alike = HashMap::<_, Vec<usize>>::new();
    for (index, change) in changes.iter().enumerate() {
        let has_quotes = !change.removed_sentences.is_empty() || !change.added_sentences.is_empty();
        let kind = match change.row.rsplit_once(' ') {
            Some((kind, _)) if !has_quotes && kind.ends_with(<&str>::from(Label::Attribute)) => {
                kind
            }
            _ => &change.row,
        };
        alike
            .entry((kind, statements(change, "")))
            .or_default()
            .push(index);
    }
    let mut groups = Vec::new();
    for group in alike.into_values() {
        if group.len() >= FEWEST_GROUPED {
            groups.push(group);
        } else {
            groups.extend(group.into_iter().map(|index| vec![index]));
        }
    }
    groups.sort();
    let members =
        |group: Vec<usize>| Vec::from_iter(group.into_iter().map(|index| &changes[index]));
    groups.into_iter().map(members).collect()
}

/// `attribute name`, or `attribute name, size, zone`.
fn group_title(group: &[&Change]) -> String {
    let further = group[1..]
        .iter()
        .filter_map(|change| change.row.rsplit(' ').next());
    further.fold(title(group[0]), |title, name| format!("{title}, {name}"))
}

fn statements(change: &Change, row: &str) -> Vec<String> {
    let (mut lines, side) = match (&change.before, &change.now) {
        (Some(before), Some(now)) => (modification(change, row, before, now), None),
        (None, now) => (
            vec![format!("{row}: new")],
            now.as_ref().map(|now| ('+', now)),
        ),
        (Some(before), None) => (vec![format!("{row}: removed")], Some(('-', before))),
    };
    match side {
        Some((sign, text)) if !text.is_empty() => lines.push(format!("  {sign} {text}")),
        Some(('+', _)) if is_attribute(change) => {
            lines.push(format!("  + {}", new_attribute(&change.fields)))
        }
        _ if change.now.is_none() || is_reworded(change) => {}
        _ => lines.extend(fields(&change.fields)),
    }
    lines
}

/// As `attribute size` and `data.pets attribute size` are.
fn is_attribute(change: &Change) -> bool {
    change.row.rsplit(' ').nth(1) == Some(<&str>::from(Label::Attribute))
}

/// `bool, computed`, for a new attribute that has no row of its own.
fn new_attribute(fields: &[FieldChange]) -> String {
    let stored = |name: &str| {
        let change = fields.iter().find(|change| change.field == name)?;
        change.now.as_ref()
    };
    let text = |name: &str| stored(name).and_then(Json::as_str);
    let kind = text("kind").unwrap_or("string").replace("boolean", "bool");
    let presence = match text("presence") {
        None | Some("optional_computed") => "optional",
        Some(presence) => presence,
    };
    let is_sensitive = stored("sensitive") == Some(&Json::Bool(true));
    let secrecy = if is_sensitive { "; sensitive" } else { "" };
    format!("{kind}, {presence}{secrecy}")
}

/// Whether the row's two texts show the change.
fn is_reworded(change: &Change) -> bool {
    let texts = change.before.as_ref().zip(change.now.as_ref());
    let differs =
        texts.is_some_and(|(before, now)| before != now && !before.is_empty() && !now.is_empty());
    differs && (change.decision || change.schema)
}

fn modification(change: &Change, row: &str, before: &str, now: &str) -> Vec<String> {
    let row = row.to_owned();
    if is_reworded(change) {
        let [removed, added] = difference(before, now);
        let sides = [('-', removed), ('+', added)].into_iter();
        let sides = sides.filter(|(_, text)| text != GAP);
        let sides = sides.map(|(sign, text)| format!("  {sign} {text}"));
        return std::iter::once(row).chain(sides).collect();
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

/// What no text shows: `connection.retries: 5 -> 0; connection.timeout: (default) -> 10`
fn fields(changes: &[FieldChange]) -> Option<String> {
    const MOST: usize = 12;
    let (upgrades, changes): (Vec<_>, Vec<_>) = changes
        .iter()
        .partition(|one| one.field.starts_with(UPGRADES));
    let mut shown = Vec::from_iter(changes.iter().take(MOST).map(|one| field(one)));
    if !upgrades.is_empty() {
        shown.push("the upgrade of existing states has changed".to_owned());
    }
    if changes.len() > MOST {
        shown.push(format!(
            "{} more, which `--format json` has",
            changes.len() - MOST
        ));
    }
    (!shown.is_empty()).then(|| format!("    {}", one_line(&shown.join("; "))))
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

#[cfg(test)]
mod tests {
    use super::*;

    fn change(row: &str, now: &str) -> Change {
        Change {
            row: row.to_owned(),
            before: Some("bool".to_owned()),
            now: Some(now.to_owned()),
            decision: true,
            schema: false,
            removed_sentences: Vec::new(),
            added_sentences: Vec::new(),
            fields: Vec::new(),
            is_of_evidence: false,
        }
    }

    #[test]
    fn attributes_that_change_alike_are_printed_once() {
        let changes = [
            change("attribute a", "bool; default true"),
            change("attribute b", "string"),
            change("attribute c", "bool; default true"),
            change("attribute d", "string"),
            change("attribute e", "bool; default true"),
        ];
        let titles = Vec::from_iter(groups(&changes).iter().map(|group| group_title(group)));
        assert_eq!(titles, ["attribute a, c, e", "attribute b", "attribute d"]);
    }
}
