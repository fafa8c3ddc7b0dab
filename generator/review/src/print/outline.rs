//! Chooses the lines of a whole sheet. Attributes that an earlier sheet of the run has shown are only named.

use super::Line;
use super::quotes::Passage;
use crate::row::{Detail, LOCK, Label, Row, Weight, heading};
use crate::sheet::{Sheet, SheetKind};
use crate::spelling::{first_words, quoted};
use std::collections::{HashMap, HashSet};

/// A brief sheet shows as many levels of attributes as fit into so many rows.
const MOST_ATTRIBUTES: usize = 70;
/// Two resources are of one shape if they share so many attributes.
const FEWEST_SHARED: usize = 5;
const MOST_NAMES: usize = 25;

/// What the earlier sheets of the run have shown.
#[derive(Default)]
pub struct Earlier {
    /// The first attribute with each shape of members, as `acme_pet.owner`.
    shapes: HashMap<String, String>,
    /// Each sheet's name, with the fingerprints of the attributes that it has printed.
    attributes: Vec<(String, HashSet<String>)>,
}

pub fn lines(sheet: &Sheet, earlier: &mut Earlier) -> Vec<Line> {
    let is_attribute = |row: &&Row| row.label == Label::Attribute && !row.subject.contains(' ');
    let (attributes, others): (Vec<&Row>, Vec<&Row>) = sheet.rows.iter().partition(is_attribute);
    let others = destructive_first(&others);
    let mut lines = Vec::new();
    for group in others.chunk_by(|left, right| left.label == right.label) {
        lines.extend(group_lines(group, sheet.detail));
    }
    if !attributes.is_empty() {
        lines.push(Line::Own("attributes".to_owned()));
        lines.extend(attribute_lines(sheet, attributes, earlier));
    }
    lines
}

/// Moves the rows about what can destroy data to the top, below the note about the lock. A request keeps its unsent inputs.
fn destructive_first<'r>(rows: &[&'r Row]) -> Vec<&'r Row> {
    const FIRST: [Label; 5] = [
        Label::Replace,
        Label::Destroy,
        Label::Clear,
        Label::Gone,
        Label::States,
    ];
    let mut blocks = Vec::from_iter(rows.chunk_by(|_, next| next.label == Label::Unsent));
    blocks.sort_by_key(|block| {
        let rank = FIRST.iter().position(|label| *label == block[0].label);
        (!is_lock_note(block[0]), rank.unwrap_or(FIRST.len()))
    });
    blocks.concat()
}

fn is_lock_note(row: &Row) -> bool {
    row.label == Label::Note && row.subject == LOCK
}

/// The note that the locked provider differs, which an accepted sheet shows too.
pub fn lock_note(sheet: &Sheet) -> Vec<Line> {
    let notes = sheet.rows.iter().filter(|row| is_lock_note(row));
    group_lines(&Vec::from_iter(notes), sheet.detail)
}

/// What the provider's sheet still shows once it is accepted.
pub fn resource_list(sheet: &Sheet) -> Vec<Line> {
    let resources = sheet.rows.iter().filter(|row| row.label == Label::Resource);
    let mut lines = group_lines(&Vec::from_iter(resources), sheet.detail);
    let others = sheet.rows.iter().filter(|row| row.label == Label::Other);
    lines.splice(0..0, group_lines(&Vec::from_iter(others), sheet.detail));
    let candidates = sheet
        .rows
        .iter()
        .filter(|row| row.label == Label::Candidate);
    let candidates = first_words(candidates.map(|row| &row.subject), MOST_NAMES);
    if sheet.kind == SheetKind::Provider && !candidates.is_empty() {
        lines.insert(0, Line::Own(labelled(Label::Candidate, &candidates)));
    }
    lines
}

fn labelled(label: Label, text: &str) -> String {
    let name = heading(label.into());
    match label {
        // These belong to the request above them.
        Label::Unsent => format!("  {name} {text}"),
        Label::Attribute => format!("  {text}"),
        Label::Operation => text.to_owned(),
        _ => format!("{name:<8} {text}"),
    }
}

/// Rows with one label.
fn group_lines(rows: &[&Row], detail: Detail) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut names = Vec::new();
    for row in rows {
        match (detail, row.weight) {
            (Detail::Brief, Weight::Minor) => {}
            (Detail::Brief, Weight::Name) => names.push(row.text.as_str()),
            _ => {
                let indent = if matches!(row.label, Label::Unsent | Label::Attribute) {
                    "    "
                } else {
                    "  "
                };
                lines.push(Line::Own(labelled(row.label, &statement(row, detail))));
                lines.extend(passages(row, indent, detail));
            }
        }
    }
    if let Some(first) = rows.first().filter(|_| !names.is_empty()) {
        let mut text = names[..names.len().min(MOST_NAMES)].join(", ");
        if names.len() > MOST_NAMES {
            text += &format!(" … {} more", names.len() - MOST_NAMES);
        }
        lines.push(Line::Own(labelled(first.label, &text)));
    }
    lines
}

fn statement(row: &Row, detail: Detail) -> String {
    let mut text = row.said_text(detail).to_owned();
    if row.says(&row.title, detail) {
        text = format!("{text} {}", quoted(&row.title))
            .trim_start()
            .to_owned();
    }
    for part in row.details.iter().filter(|part| row.says(part, detail)) {
        text += "; ";
        text += part;
    }
    text
}

fn passages(row: &Row, indent: &str, detail: Detail) -> Vec<Line> {
    let passages = row
        .quotes
        .iter()
        .filter_map(|quote| Passage::of(quote, indent, detail));
    passages.map(Line::Quoted).collect()
}

fn attribute_lines(sheet: &Sheet, rows: Vec<&Row>, earlier: &mut Earlier) -> Vec<Line> {
    let mut rows = Vec::from_iter(rows.into_iter().cloned());
    let mut lines = Vec::new();
    if sheet.detail == Detail::Brief {
        refer_to_earlier_objects(&mut rows, earlier);
        cut_deep_members(&sheet.argument, &mut rows);
        for row in rows.iter().filter(|row| !row.shape.is_empty()) {
            let address = format!("{}.{}", sheet.name, row.subject);
            earlier.shapes.entry(row.shape.clone()).or_insert(address);
        }
        lines.extend(refer_to_earlier_sheet(&sheet.name, &mut rows, earlier));
    }
    let mut computed = Vec::new();
    for row in &rows {
        let quotes = passages(row, "    ", sheet.detail);
        if sheet.detail == Detail::Brief && row.weight == Weight::Name && quotes.is_empty() {
            computed.push(&row.subject);
        } else {
            lines.push(Line::Own(format!(
                "  {}: {}",
                row.subject,
                row.statement(sheet.detail)
            )));
            lines.extend(quotes);
        }
    }
    if !computed.is_empty() {
        lines.push(Line::Own(format!(
            "  other computed attributes: {}",
            crate::spelling::words(computed)
        )));
    }
    lines
}

fn depth(row: &Row) -> usize {
    row.subject.matches('.').count()
}

/// How many of the rows after `rows[0]` are its members, at any depth.
fn member_count(rows: &[Row]) -> usize {
    rows[1..]
        .iter()
        .take_while(|row| depth(row) > depth(&rows[0]))
        .count()
}

fn refer_to_earlier_objects(rows: &mut Vec<Row>, earlier: &Earlier) {
    const FEWEST_MEMBERS: usize = 3;
    let mut position = 0;
    while position < rows.len() {
        let members = member_count(&rows[position..]);
        if let Some(first) = earlier
            .shapes
            .get(&rows[position].shape)
            .filter(|_| members >= FEWEST_MEMBERS)
        {
            rows[position].add_details([format!("same nested attributes as {first}")]);
            rows.drain(position + 1..=position + members);
        }
        position += 1;
    }
}

/// Replaces the rows below the last level that fits by the names of its members.
fn cut_deep_members(argument: &str, rows: &mut Vec<Row>) {
    let mut depths = Vec::from_iter(
        rows.iter()
            .filter(|row| row.weight == Weight::Line)
            .map(depth),
    );
    depths.sort_unstable();
    let Some(deepest) = depths
        .get(MOST_ATTRIBUTES)
        .map(|first_cut| first_cut.saturating_sub(1))
    else {
        return;
    };
    for position in 0..rows.len() {
        let members = &rows[position + 1..][..member_count(&rows[position..])];
        if depth(&rows[position]) == deepest && !members.is_empty() {
            let direct = members.iter().filter(|member| depth(member) == deepest + 1);
            let names = first_words(
                direct.filter_map(|member| member.subject.rsplit('.').next()),
                MOST_NAMES,
            );
            let hint = format!("… see `gen review {argument}.{}`", rows[position].subject);
            rows[position].add_details([format!("contains {names} {hint}")]);
            rows[position].shape.clear();
        }
    }
    rows.retain(|row| depth(row) <= deepest);
}

/// Removes the rows that the most similar earlier sheet has printed alike, and returns the line that names them.
fn refer_to_earlier_sheet(name: &str, rows: &mut Vec<Row>, earlier: &mut Earlier) -> Option<Line> {
    let fingerprint = |row: &Row| {
        let quotes = row.quotes.iter().filter(|quote| quote.limit > 0);
        let quotes = String::from_iter(quotes.map(|quote| quote.sentences.concat()));
        format!(
            "{}\n{}\n{quotes}",
            row.subject,
            row.statement(Detail::Brief)
        )
    };
    let own = Vec::from_iter(rows.iter().map(fingerprint));
    let shared =
        |printed: &HashSet<String>| own.iter().filter(|row| printed.contains(*row)).count();
    let similar = earlier
        .attributes
        .iter()
        .rev()
        .max_by_key(|(_, printed)| shared(printed));
    let mut line = None;
    if let Some((other, printed)) =
        similar.filter(|(_, printed)| shared(printed) >= FEWEST_SHARED.max(own.len() / 3))
    {
        let same = Vec::from_iter(rows.extract_if(.., |row| printed.contains(&fingerprint(row))));
        let names = crate::spelling::words(same.iter().map(|row| &row.subject));
        line = Some(Line::Own(format!("  defined as in {other}: {names}")));
    }
    earlier
        .attributes
        .push((name.to_owned(), rows.iter().map(fingerprint).collect()));
    line
}
