//! One row of a sheet: a statement of `gen`, and the document's text beside it.
//!
//! Its whole text goes into the JSON and the record. Its columns and its shorter notes (`Cells`, `Clause`) are only for
//! printing, so they may change freely.

use crate::clause::Clause;
use crate::if_removed::IfRemoved;
use crate::{digest, prose};
use gen_lower::report::one_line;
use gen_model::model::Presence;
use serde::Serialize;
use serde_json::Value as Json;

/// The subject of the note that the locked provider differs from the sheet.
pub const LOCK: &str = "lock";

/// How much a sheet shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// An accepted sheet shows only its changes, and long lists and texts are shortened.
    Brief,
    Full,
}

/// What a row is about. The record and the JSON have these names, and the text has [`heading`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(into = "&str")]
pub enum Label {
    About,
    Create,
    Read,
    Update,
    Destroy,
    Then,
    Find,
    List,
    Wait,
    Gone,
    States,
    Import,
    Settings,
    Expression,
    Replace,
    Clear,
    Unread,
    Unsent,
    Dropped,
    Unused,
    Shared,
    Note,
    Attribute,
    Operation,
    Server,
    Credential,
    Scheme,
    Scope,
    Header,
    Resource,
    Candidate,
    Data,
    Invoke,
    Open,
    Renew,
    Close,
    Other,
}

impl From<Label> for &str {
    fn from(label: Label) -> Self {
        match label {
            Label::About => "about",
            Label::Create => "create",
            Label::Read => "read",
            Label::Update => "update",
            Label::Destroy => "destroy",
            Label::Then => "then",
            Label::Find => "find",
            Label::List => "list",
            Label::Wait => "wait",
            Label::Gone => "gone",
            Label::States => "states",
            Label::Import => "import",
            Label::Settings => "settings",
            Label::Expression => "jq",
            Label::Replace => "replace",
            Label::Clear => "clear",
            Label::Unread => "unread",
            Label::Unsent => "unsent",
            Label::Dropped => "dropped",
            Label::Unused => "unused",
            Label::Shared => "shared",
            Label::Note => "note",
            Label::Attribute => "attribute",
            Label::Operation => "operation",
            Label::Server => "server",
            Label::Credential => "credential",
            Label::Scheme => "scheme",
            Label::Scope => "scope",
            Label::Header => "header",
            Label::Resource => "resource",
            Label::Candidate => "candidate",
            Label::Data => "data",
            Label::Invoke => "invoke",
            Label::Open => "open",
            Label::Renew => "renew",
            Label::Close => "close",
            Label::Other => "other",
        }
    }
}

/// What the text calls the rows whose label has this name.
pub fn heading(name: &str) -> &str {
    match name {
        "find" => "lookup",
        "gone" => "deleted",
        "states" => "status",
        "import" => "import ID",
        "unread" => "drift",
        "unsent" => "not sent:",
        "dropped" => "omitted",
        "shared" => "overlap",
        "scheme" => "security",
        "scope" => "argument",
        "other" => "other types",
        name => name,
    }
}

/// Which changes of a row need another review.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Tracking {
    /// It states a decision of the model, which has this digest. Every change counts.
    Decision(String),
    /// It has only evidence. It counts if it is new or says something else, and not if it disappears.
    Evidence,
    /// It repeats other rows, or depends on other resources.
    Untracked,
}

/// How a brief sheet shows a row that has no quote to print.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    Line,
    /// As a name in one line with its like.
    Name,
    /// In a count, whatever it quotes.
    Counted,
    /// Only in a full sheet, whatever it quotes.
    Minor,
}

/// The text of a row, divided into the columns of a sheet.
#[derive(Clone, Debug)]
pub enum Cells {
    None,
    Request { method: String, path: String },
    Attribute(AttributeCells),
}

#[derive(Clone, Debug)]
pub struct AttributeCells {
    pub kind: String,
    pub presence: Presence,
    pub if_removed: Option<IfRemoved>,
}

impl AttributeCells {
    pub fn needed(&self) -> &'static str {
        match self.presence {
            Presence::Required => "required",
            Presence::Constant => "constant",
            Presence::Optional | Presence::OptionalComputed | Presence::Computed => "",
        }
    }
}

#[derive(Clone, Debug, Serialize)]
pub struct Row {
    pub label: Label,
    /// With the label, it identifies the row in its sheet.
    pub subject: String,
    /// The words of `gen`.
    pub text: String,
    /// The document's title of an operation.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub title: String,
    /// Further words of `gen`, which follow the title.
    pub details: Vec<String>,
    /// Details that only a full sheet and a change show.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fine_print: Vec<String>,
    pub quotes: Vec<Quote>,
    /// The title, the details or the end of the text that a brief sheet leaves out: they are usual, or another row has them.
    #[serde(skip)]
    pub unsaid: Vec<String>,
    /// The shorter forms of its text and its details.
    #[serde(skip)]
    pub shortened: Vec<Clause>,
    #[serde(skip)]
    pub cells: Cells,
    #[serde(skip)]
    pub tracking: Tracking,
    /// A digest of what the document's schemas specify here; empty for nothing.
    #[serde(skip)]
    pub schema: String,
    #[serde(skip)]
    pub weight: Weight,
    /// Equal for attributes whose members are the same; empty without members.
    #[serde(skip)]
    pub shape: String,
    /// Whether 0.1.5 had no such row, so that its records lack it.
    #[serde(skip)]
    pub is_recent: bool,
}

impl Row {
    pub fn new(label: Label, subject: &str, text: &str) -> Self {
        Self {
            label,
            subject: one_line(subject),
            text: one_line(text),
            title: String::new(),
            details: Vec::new(),
            fine_print: Vec::new(),
            quotes: Vec::new(),
            unsaid: Vec::new(),
            shortened: Vec::new(),
            cells: Cells::None,
            tracking: Tracking::Untracked,
            schema: String::new(),
            weight: Weight::Line,
            shape: String::new(),
            is_recent: false,
        }
    }

    /// `decision` has the model's data, never its wording, so that a new release of `gen` may word the row otherwise.
    pub fn deciding(mut self, decision: Json) -> Self {
        self.tracking = Tracking::Decision(digest::of(decision));
        self
    }

    pub fn tracking_evidence(mut self) -> Self {
        self.tracking = Tracking::Evidence;
        self
    }

    pub fn with_weight(mut self, weight: Weight) -> Self {
        self.weight = weight;
        self
    }

    pub fn with_details(mut self, details: impl IntoIterator<Item = String>) -> Self {
        self.add_details(details);
        self
    }

    pub fn add_details(&mut self, details: impl IntoIterator<Item = String>) {
        let details = details.into_iter().map(|detail| one_line(&detail));
        self.details.extend(details);
    }

    pub fn add_clauses(&mut self, clauses: impl IntoIterator<Item = Clause>) {
        for clause in clauses {
            self.details.push(clause.text.clone());
            if clause.note != clause.text || clause.brief != clause.text {
                self.shortened.push(clause);
            }
        }
    }

    pub fn add_fine_print(&mut self, details: impl IntoIterator<Item = String>) {
        let details = details.into_iter().map(|detail| one_line(&detail));
        self.fine_print.extend(details);
    }

    /// Keeps `part` out of a brief sheet, if the row has it.
    pub fn leave_unsaid(&mut self, part: &str) {
        self.unsaid.push(one_line(part));
    }

    pub fn says(&self, part: &str, detail: Detail) -> bool {
        let is_unsaid = detail == Detail::Brief && self.unsaid.iter().any(|one| one == part);
        !part.is_empty() && !is_unsaid
    }

    /// Whether it states a request, or that a step of the lifecycle has none.
    pub fn is_step(&self) -> bool {
        const STEPS: [Label; 6] = [
            Label::Create,
            Label::Read,
            Label::Update,
            Label::Destroy,
            Label::Renew,
            Label::Close,
        ];
        matches!(self.cells, Cells::Request { .. }) || STEPS.contains(&self.label)
    }

    pub fn is_attribute(&self) -> bool {
        matches!(self.cells, Cells::Attribute(_))
    }

    pub fn is_computed(&self) -> bool {
        matches!(&self.cells, Cells::Attribute(cells) if cells.presence == Presence::Computed)
    }

    /// The details that a sheet shows beside its columns.
    pub fn notes(&self, detail: Detail) -> Vec<String> {
        let said = self.details.iter().filter(|part| self.says(part, detail));
        let notes = said.map(|part| self.note(part, detail));
        notes.filter(|note| !note.is_empty()).collect()
    }

    /// What a sheet shows of the text or of a detail.
    pub fn note(&self, part: &str, detail: Detail) -> String {
        if detail == Detail::Full {
            return part.to_owned();
        }
        let clause = self.shortened.iter().find(|clause| clause.text == part);
        clause.map_or(part, |clause| &clause.note).to_owned()
    }

    /// The text, without an explanation after its colon that is left unsaid.
    pub fn said_text(&self, detail: Detail) -> &str {
        match self.text.rsplit_once(": ") {
            Some((start, end)) if !self.says(end, detail) => start,
            _ if self.says(&self.text, detail) => &self.text,
            _ => "",
        }
    }

    /// Adds the sentences that the row does not have yet.
    pub fn add_quote(&mut self, mut quote: Quote) {
        quote
            .sentences
            .retain(|sentence| !self.has_quoted(sentence));
        if !quote.sentences.is_empty() {
            self.quotes.push(quote);
        }
    }

    /// Adds a description. A brief sheet leaves out its sentences that only repeat `names`, the row or what it has quoted.
    pub fn add_prose(&mut self, source: &str, text: &str, limit: usize, names: &[&str]) {
        let mut quote = Quote::prose(source, text, limit);
        let shown = self.quotes.iter().filter(|quote| quote.limit > 0);
        let shown = shown
            .filter_map(|quote| quote.sentences.first())
            .map(String::as_str);
        let known = Vec::from_iter(
            shown
                .chain(names.iter().copied())
                .chain([self.title.as_str(), self.text.as_str()]),
        );
        let is_empty = |sentence: &String| {
            limit > 0 && (self.has_quoted(sentence) || prose::only_repeats(sentence, &known))
        };
        // Only at the beginning, since a later sentence may qualify the one before it.
        let empty = quote
            .sentences
            .iter()
            .take_while(|sentence| is_empty(sentence))
            .count();
        let opening = Quote {
            source: quote.source.clone(),
            sentences: quote.sentences.drain(..empty).collect(),
            limit: 0,
        };
        self.add_quote(opening);
        self.add_quote(quote);
    }

    fn has_quoted(&self, sentence: &str) -> bool {
        let known = self.quotes.iter().flat_map(|known| &known.sentences);
        known
            .chain([&self.title])
            .any(|known| prose::is_same(known, sentence))
    }

    pub fn key(&self) -> String {
        let label: &str = self.label.into();
        format!("{label} {}", self.subject).trim_end().to_owned()
    }

    /// The text and the details, without anything quoted.
    pub fn statement(&self, detail: Detail) -> String {
        let fine_print = if detail == Detail::Full {
            &self.fine_print[..]
        } else {
            &[]
        };
        let parts = std::iter::once(&self.text)
            .chain(&self.details)
            .chain(fine_print);
        Vec::from_iter(
            parts
                .map(String::as_str)
                .filter(|part| self.says(part, detail)),
        )
        .join("; ")
    }
}

/// Text of the document.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Quote {
    /// Where the document has it, unless that is plain from the row: `update`, `409`, `example`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub source: String,
    pub sentences: Vec<String>,
    /// After so many bytes, a brief sheet begins no further sentence.
    #[serde(skip)]
    pub limit: usize,
}

impl Quote {
    pub fn prose(source: &str, text: &str, limit: usize) -> Self {
        Self {
            source: one_line(source),
            sentences: prose::sentences(text),
            limit,
        }
    }

    /// An example or another value, which is not divided into sentences.
    pub fn value(source: &str, text: &str) -> Self {
        Self {
            source: one_line(source),
            sentences: vec![one_line(text)],
            limit: usize::MAX,
        }
    }
}
