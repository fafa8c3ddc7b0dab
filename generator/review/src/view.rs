//! A sheet in columns, from which the terminal and the HTML report are printed.

use crate::findings::Entry;
use crate::if_removed::IfRemoved;
use crate::record::Change;
use crate::row::{Cells, Detail, Label, Quote, Row, Weight, heading};
use crate::sheet::{Sheet, SheetKind, State};
use crate::spelling::quoted;
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct SheetView {
    pub name: String,
    pub kind: SheetKind,
    pub state: Option<State>,
    pub questions: Vec<Entry>,
    /// Since the sheet was accepted.
    pub changes: Vec<Change>,
    pub requests: Vec<RequestView>,
    pub remarks: Vec<RemarkView>,
    pub arguments: Vec<AttributeView>,
    pub computed: Vec<AttributeView>,
}

/// One step of a lifecycle. `method` and `path` are empty if it sends nothing.
#[derive(Clone, Debug, Serialize)]
pub struct RequestView {
    pub step: String,
    pub method: String,
    pub path: String,
    /// The document's title of the operation.
    pub title: String,
    pub notes: Vec<String>,
    pub quotes: Vec<Quote>,
    /// The inputs of the operation that the provider does not send.
    pub unsent: Vec<RemarkView>,
}

/// A row that is neither a request nor an attribute.
#[derive(Clone, Debug, Serialize)]
pub struct RemarkView {
    pub heading: String,
    pub text: String,
    pub quotes: Vec<Quote>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct AttributeView {
    pub address: String,
    pub r#type: String,
    /// `required`, `constant`, or nothing.
    pub needed: String,
    /// What an apply does after the argument is removed from the configuration.
    pub if_removed: String,
    pub notes: Vec<String>,
    pub quotes: Vec<Quote>,
}

impl Sheet {
    /// All rows, also of an accepted sheet.
    pub fn view(&self) -> SheetView {
        let mut view = SheetView {
            name: self.name.clone(),
            kind: self.kind,
            state: self.state,
            questions: self.questions.clone(),
            changes: self.changes.clone(),
            requests: Vec::new(),
            remarks: Vec::new(),
            arguments: Vec::new(),
            computed: Vec::new(),
        };
        let is_shown = |row: &&Row| self.detail == Detail::Full || row.weight != Weight::Minor;
        for row in self.rows.iter().filter(is_shown) {
            view.add(row, self.detail);
        }
        view
    }
}

impl SheetView {
    fn add(&mut self, row: &Row, detail: Detail) {
        if row.is_step() {
            self.requests.push(RequestView::of(row, detail));
        } else if row.is_computed() {
            self.computed.push(AttributeView::of(row, detail));
        } else if row.is_attribute() {
            self.arguments.push(AttributeView::of(row, detail));
        } else if row.label == Label::Unsent
            && let Some(request) = self.requests.last_mut()
        {
            request.unsent.push(RemarkView::of(row, detail));
        } else {
            self.remarks.push(RemarkView::of(row, detail));
        }
    }
}

impl RequestView {
    pub(crate) fn of(row: &Row, detail: Detail) -> Self {
        let mut view = Self {
            step: heading(row.label.into()).to_owned(),
            method: String::new(),
            path: String::new(),
            title: said_title(row, detail).unwrap_or_default().to_owned(),
            notes: row.notes(detail),
            quotes: row.quotes.clone(),
            unsent: Vec::new(),
        };
        if let Cells::Request { method, path } = &row.cells {
            view.method.clone_from(method);
            view.path.clone_from(path);
        } else {
            view.notes.insert(0, row.text.clone());
        }
        view
    }
}

impl RemarkView {
    pub(crate) fn of(row: &Row, detail: Detail) -> Self {
        let mut text = row.note(row.said_text(detail), detail);
        if let Some(title) = said_title(row, detail) {
            text = format!("{text} {}", quoted(title)).trim_start().to_owned();
        }
        for note in row.notes(detail) {
            text += "; ";
            text += &note;
        }
        Self {
            heading: heading(row.label.into()).to_owned(),
            text,
            quotes: row.quotes.clone(),
        }
    }
}

impl AttributeView {
    pub(crate) fn of(row: &Row, detail: Detail) -> Self {
        let mut view = Self {
            address: row.subject.clone(),
            notes: row.notes(detail),
            quotes: row.quotes.clone(),
            ..Self::default()
        };
        if detail == Detail::Full {
            view.notes.extend(row.fine_print.iter().cloned());
        }
        if let Cells::Attribute(cells) = &row.cells {
            view.r#type.clone_from(&cells.kind);
            cells.needed().clone_into(&mut view.needed);
            let if_removed = cells.if_removed.map_or("", IfRemoved::label);
            if_removed.clone_into(&mut view.if_removed);
        }
        view
    }
}

fn said_title(row: &Row, detail: Detail) -> Option<&str> {
    row.says(&row.title, detail).then_some(row.title.as_str())
}
