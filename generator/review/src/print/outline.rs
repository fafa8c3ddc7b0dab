//! Chooses the lines of a whole sheet. Attributes that an earlier sheet of the run has shown are only named.

use super::quotes::passages;
use super::{Line, columns};
use crate::row::{Detail, LOCK, Label, Row, Weight, heading};
use crate::sheet::{Sheet, SheetKind};
use crate::spelling::{count, first_words};
use crate::view::RemarkView;
use std::collections::{HashMap, HashSet};
use tfsdk_conventions::collections::OrderBy;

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

/// What forces a replacement comes first, then the requests, the other remarks and the attributes.
pub fn lines(sheet: &Sheet, earlier: &mut Earlier) -> Vec<Line> {
    let rows = sheet.rows.iter().filter(|row| !is_in_summary(sheet, row));
    let (attributes, others): (Vec<&Row>, Vec<&Row>) = rows.partition(|row| row.is_attribute());
    let (mut first, mut requests, mut remarks) = (Vec::new(), Vec::new(), Vec::new());
    // A request keeps its unsent inputs.
    for block in others.chunk_by(|_, next| next.label == Label::Unsent) {
        if is_lock_note(block[0]) || block[0].label == Label::Replace {
            first.extend_from_slice(block);
        } else if block[0].is_step() {
            requests.push(block);
        } else {
            remarks.extend_from_slice(block);
        }
    }
    remarks.order_by_key(|row: &&Row| row.label == Label::Unused);
    let mut lines = remark_lines(&first, sheet.detail);
    lines.extend(request_lines(&requests, sheet.detail));
    lines.extend(remark_lines(&remarks, sheet.detail));
    if sheet.kind == SheetKind::Provider {
        lines.extend(candidate_names(sheet));
    } else {
        lines.extend(unused_count(&remarks, sheet.detail));
    }
    if !attributes.is_empty() {
        lines.push(Line::Own(String::new()));
        lines.extend(attribute_lines(sheet, attributes, earlier));
    }
    lines
}

/// Whether the table of the status or the line of candidates stands for the row.
fn is_in_summary(sheet: &Sheet, row: &Row) -> bool {
    match row.label {
        Label::Resource => row.weight == Weight::Counted,
        Label::Candidate => sheet.detail == Detail::Brief,
        _ => false,
    }
}

/// Each block has a request, and then the inputs that it does not send.
fn request_lines(blocks: &[&[&Row]], detail: Detail) -> Vec<Line> {
    let steps: Vec<&Row> = blocks.iter().map(|block| block[0]).collect();
    let mut lines = Vec::new();
    for (line, block) in columns::requests(&steps, detail).into_iter().zip(blocks) {
        lines.push(Line::Own(line));
        if detail == Detail::Full || block[0].weight == Weight::Line {
            lines.extend(passages(block[0], "  ", detail));
        }
        lines.extend(group_lines(&block[1..], detail));
    }
    lines
}

fn remark_lines(rows: &[&Row], detail: Detail) -> Vec<Line> {
    let groups = rows.chunk_by(|left, right| left.label == right.label);
    groups
        .flat_map(|group| group_lines(group, detail))
        .collect()
}

fn unused_count(rows: &[&Row], detail: Detail) -> Option<Line> {
    let number = rows
        .iter()
        .filter(|row| row.weight == Weight::Counted)
        .count();
    if number == 0 || detail == Detail::Full {
        return None;
    }
    let is_listed = |row: &&Row| row.label == Label::Unused && row.weight == Weight::Line;
    let noun = if rows.iter().any(is_listed) {
        "more operation"
    } else {
        "operation"
    };
    let text = format!("{} (`--full`)", count(number, noun));
    Some(Line::Own(labelled(Label::Unused, &text)))
}

fn candidate_names(sheet: &Sheet) -> Option<Line> {
    let is_candidate = |row: &&Row| row.label == Label::Candidate && is_in_summary(sheet, row);
    let candidates = sheet.rows.iter().filter(is_candidate);
    let names = first_words(candidates.map(|row| &row.subject), MOST_NAMES);
    (!names.is_empty()).then(|| Line::Own(labelled(Label::Candidate, &names)))
}

fn is_lock_note(row: &Row) -> bool {
    row.label == Label::Note && row.subject == LOCK
}

/// What an accepted sheet still shows: that the locked provider differs, the removed types, and the candidates.
pub fn reminders(sheet: &Sheet) -> Vec<Line> {
    let is_removal = |row: &Row| row.label == Label::Resource && !is_in_summary(sheet, row);
    let rows = sheet.rows.iter();
    let rows: Vec<&Row> = rows
        .filter(|row| is_lock_note(row) || is_removal(row))
        .collect();
    let mut lines = remark_lines(&rows, sheet.detail);
    lines.extend(candidate_names(sheet));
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
            (Detail::Brief, Weight::Minor | Weight::Counted) => {}
            (Detail::Brief, Weight::Name) => names.push(row.text.as_str()),
            _ => {
                let indent = if matches!(row.label, Label::Unsent | Label::Attribute) {
                    "    "
                } else {
                    "  "
                };
                let text = RemarkView::of(row, detail).text;
                lines.push(Line::Own(labelled(row.label, &text)));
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

fn attribute_lines(sheet: &Sheet, rows: Vec<&Row>, earlier: &mut Earlier) -> Vec<Line> {
    let mut rows = Vec::from_iter(rows.into_iter().cloned());
    let mut shared = None;
    if sheet.detail == Detail::Brief {
        refer_to_earlier_objects(&mut rows, earlier);
        cut_deep_members(&sheet.argument, &mut rows);
        for row in rows.iter().filter(|row| !row.shape.is_empty()) {
            let address = format!("{}.{}", sheet.name, row.subject);
            earlier.shapes.entry(row.shape.clone()).or_insert(address);
        }
        shared = refer_to_earlier_sheet(&sheet.name, &mut rows, earlier);
    }
    let mut all = columns::attributes(&rows, sheet.detail);
    all.extend(shared);
    all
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
