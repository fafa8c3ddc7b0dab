//! Lays out a sheet as tables, each with the document's text in its last column.

use super::subject::{Subject, check_name, checks_of};
use crate::render::report::Html;
use gen_lower::for_review::is_shown_by_mapping;
use gen_review::{AttributeView, Quote, RemarkView, RequestView, SheetView};
use serde::Serialize;

/// Later sentences of a quote are folded.
const MOST_SENTENCES: usize = 3;
const DOCUMENT: &str = "The API document says";

#[derive(Serialize)]
pub struct Table {
    /// The class that sets the widths of its columns.
    layout: &'static str,
    headings: Vec<&'static str>,
    rows: Vec<Vec<Cell>>,
}

#[derive(Default, Serialize)]
struct Cell {
    lines: Vec<Line>,
    quotes: Vec<QuoteView>,
}

#[derive(Serialize)]
struct Line {
    style: Style,
    text: Html,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Style {
    Prose,
    Name,
    Code,
    Faint,
    Warn,
    Bad,
}

#[derive(Serialize)]
struct QuoteView {
    source: Html,
    text: Html,
    rest: Vec<Html>,
}

impl Table {
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }
}

impl Cell {
    fn new(style: Style, text: &str) -> Self {
        Self::default().with(style, text)
    }

    /// Leaves out an empty `text`.
    fn with(mut self, style: Style, text: &str) -> Self {
        if !text.is_empty() {
            let text = Html::prose(text);
            self.lines.push(Line { style, text });
        }
        self
    }

    fn quoting(mut self, quotes: &[Quote]) -> Self {
        // The others only repeat a name, or are the same throughout the document.
        let telling = quotes.iter().filter(|quote| quote.limit > 0);
        self.quotes.extend(telling.map(QuoteView::new));
        self
    }
}

impl QuoteView {
    fn new(quote: &Quote) -> Self {
        let sentences = &quote.sentences;
        let (shown, rest) = sentences.split_at(sentences.len().min(MOST_SENTENCES));
        let rest = (!rest.is_empty()).then(|| Html::prose(&rest.join(" ")));
        Self {
            source: Html::text(&gen_review::introduction(&quote.source)),
            text: Html::prose(&shown.join(" ")),
            rest: rest.into_iter().collect(),
        }
    }
}

pub fn requests(sheet: &SheetView) -> Table {
    let mut rows = Vec::new();
    for request in &sheet.requests {
        rows.push(request_row(request));
        for unsent in &request.unsent {
            let text = format!("{} {}", unsent.heading, unsent.text);
            rows.push(vec![
                Cell::default(),
                Cell::new(Style::Faint, &text),
                Cell::default().quoting(&unsent.quotes),
            ]);
        }
    }
    Table {
        layout: "three",
        headings: vec!["Step", "The provider sends", DOCUMENT],
        rows,
    }
}

fn request_row(request: &RequestView) -> Vec<Cell> {
    let call = format!("{} {}", request.method, request.path);
    let mut document = Cell::default();
    if !request.title.is_empty() {
        document.quotes.push(QuoteView {
            source: Html::default(),
            text: Html::prose(&request.title),
            rest: Vec::new(),
        });
    }
    vec![
        Cell::new(Style::Name, &request.step),
        Cell::new(Style::Code, call.trim()).with(Style::Faint, &request.notes.join("; ")),
        document.quoting(&request.quotes),
    ]
}

pub fn arguments(subject: &Subject<'_>) -> Table {
    let row = |argument: &AttributeView| {
        vec![
            name_cell(subject, argument),
            Cell::new(Style::Code, &argument.r#type).with(Style::Faint, &argument.needed),
            Cell::new(Style::Prose, &argument.if_removed),
            Cell::new(Style::Prose, &argument.notes.join("; ")),
            Cell::default().quoting(&argument.quotes),
        ]
    };
    Table {
        layout: "attributes",
        headings: vec!["Argument", "Type", "If removed", "Notes", DOCUMENT],
        rows: subject.sheet.arguments.iter().map(row).collect(),
    }
}

pub fn computed(subject: &Subject<'_>) -> Table {
    let row = |attribute: &AttributeView| {
        vec![
            name_cell(subject, attribute),
            Cell::new(Style::Code, &attribute.r#type),
            Cell::new(Style::Prose, &attribute.notes.join("; ")),
            Cell::default().quoting(&attribute.quotes),
        ]
    };
    Table {
        layout: "attributes",
        headings: vec!["Attribute", "Type", "Notes", DOCUMENT],
        rows: subject.sheet.computed.iter().map(row).collect(),
    }
}

/// Marks the attributes that the first page lists.
fn name_cell(subject: &Subject<'_>, row: &AttributeView) -> Cell {
    let mut cell = Cell::new(Style::Name, &row.address);
    let Some(attribute) = subject.attribute(&row.address) else {
        return cell;
    };
    if is_shown_by_mapping(attribute) {
        cell = cell.with(Style::Bad, "not sensitive");
    }
    if subject.forces_replacement(attribute) {
        cell = cell.with(Style::Warn, "replaces");
    }
    cell
}

pub fn remarks(sheet: &SheetView) -> Table {
    let row = |remark: &RemarkView| {
        vec![
            Cell::new(Style::Name, &remark.heading),
            Cell::new(Style::Prose, &remark.text),
            Cell::default().quoting(&remark.quotes),
        ]
    };
    Table {
        layout: "three",
        headings: vec!["Topic", "The provider", DOCUMENT],
        rows: sheet.remarks.iter().map(row).collect(),
    }
}

pub fn waivers(subject: &Subject<'_>) -> Table {
    let rows = subject.waivers().map(|waivers| {
        let first = &waivers[0];
        vec![
            Cell::new(
                Style::Prose,
                &check_name(&checks_of(waivers), &first.argument),
            ),
            Cell::new(Style::Prose, &first.reason),
        ]
    });
    Table {
        layout: "reasons",
        headings: vec!["Checks", "Reason in the overrides"],
        rows: rows.collect(),
    }
}

pub fn dismissals(subject: &Subject<'_>) -> Table {
    let rows = subject.dismissals.iter().map(|dismissal| {
        vec![
            Cell::new(Style::Name, &dismissal.id),
            Cell::new(Style::Prose, &dismissal.reason),
        ]
    });
    Table {
        layout: "reasons",
        headings: vec!["Question", "Reason in the mapping"],
        rows: rows.collect(),
    }
}
