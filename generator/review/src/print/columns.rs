//! Prints the requests and the attributes of a sheet in columns, each with the document's text below it.
//!
//! ```text
//! create   POST /pets
//! update   PATCH /pets/{id}  sends the changed arguments
//!   ARGUMENT  TYPE    IF REMOVED  NOTES
//!   name:     string  required    1 to 64 characters
//!     > Shown on its collar.
//! ```
//!
//! An attribute is indented and ends with a colon, so that no name from the document can pass for another row.

use super::Line;
use super::quotes::passages;
use crate::row::{Cells, Detail, Row, Weight};
use crate::spelling::{quoted, words};
use crate::table::Table;
use crate::view::{AttributeView, RequestView};
use std::collections::BTreeSet;

/// One line for each of the `steps`.
pub fn requests(steps: &[&Row], detail: Detail) -> Vec<String> {
    let mut table = Table::default();
    for row in steps {
        let view = RequestView::of(row, detail);
        let title = (!view.title.is_empty()).then(|| quoted(&view.title));
        let mut notes: Vec<String> = title.into_iter().chain(view.notes).collect();
        if detail == Detail::Brief && row.weight == Weight::Name {
            notes.clear();
        }
        table.push(if view.method.is_empty() {
            vec![format!("{:<8} {}", view.step, notes.join("; "))]
        } else {
            let call = format!("{:<8} {} {}", view.step, view.method, view.path);
            vec![call, notes.join("; ")]
        });
    }
    table.lines()
}

/// The arguments, and then the computed attributes. Those that need no comment are only named.
pub fn attributes(rows: &[Row], detail: Detail) -> Vec<Line> {
    let (computed, arguments): (Vec<&Row>, Vec<&Row>) =
        rows.iter().partition(|row| row.is_computed());
    let (named, described): (Vec<&Row>, Vec<&Row>) = computed
        .into_iter()
        .partition(|row| is_only_named(row, detail));
    let mut lines = table("ARGUMENT", &arguments, detail);
    lines.extend(legends(&arguments));
    lines.extend(table("COMPUTED", &described, detail));
    if !named.is_empty() {
        let names = words(named.iter().map(|row| &row.subject));
        lines.push(Line::Own(format!("computed {names}")));
    }
    lines
}

fn is_only_named(row: &Row, detail: Detail) -> bool {
    detail == Detail::Brief && row.weight == Weight::Name && passages(row, "", detail).is_empty()
}

/// A required argument cannot be removed, so one column serves for both.
fn table(heading: &str, rows: &[&Row], detail: Detail) -> Vec<Line> {
    let views: Vec<AttributeView> = rows
        .iter()
        .map(|row| AttributeView::of(row, detail))
        .collect();
    let has_removals = views.iter().any(|view| !view.if_removed.is_empty());
    let presence = if has_removals { "IF REMOVED" } else { "NEEDED" };
    let mut table = Table::new(&[heading, "TYPE", presence, "NOTES"]);
    for view in views {
        table.push(vec![
            format!("{}:", view.address),
            view.r#type,
            if view.needed.is_empty() {
                view.if_removed
            } else {
                view.needed
            },
            view.notes.join("; "),
        ]);
    }
    let mut aligned = table.lines().into_iter();
    let indented = |line: String| Line::Own(format!("  {line}"));
    let mut lines: Vec<Line> = aligned.next().map(indented).into_iter().collect();
    for (line, row) in aligned.zip(rows) {
        lines.push(indented(line));
        lines.extend(passages(row, "    ", detail));
    }
    lines
}

/// Explains the cells that need it, each once.
fn legends(rows: &[&Row]) -> Vec<Line> {
    let legends = rows.iter().filter_map(|row| match &row.cells {
        Cells::Attribute(cells) => cells.if_removed?.legend(),
        Cells::Request { .. } | Cells::None => None,
    });
    let legends: BTreeSet<&str> = legends.collect();
    let lines = legends.into_iter().map(|text| format!("  ({text})"));
    lines.map(Line::Own).collect()
}
