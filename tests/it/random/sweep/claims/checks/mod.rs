//! The meaning of each phrase of a sheet, as a check of a history.
//!
//! `requests` has the phrases about one request, `lifecycle` those about the object's steps, `attributes` those about one
//! attribute, `follow_ups`, `validators` and `data_sources` those about these, and `unsaid`
//! what a sheet promises by saying nothing. In a pattern, `%` stands for any text. The first
//! pattern that fits a statement is its meaning.

mod attributes;
mod data_sources;
mod follow_ups;
mod lifecycle;
mod requests;
mod unsaid;
mod validators;

use super::history::{History, Step};
use super::sheet::{Row, Sheet, matched};
use super::values::{Scalars, at, scalars};

/// Whether a claim holds; `None` if the history has no occasion for it.
type Verdict = Option<bool>;
type Meaning = (&'static str, fn(&Claim<'_>) -> Verdict);

/// The rows that describe the document or other types.
const OTHER_ROWS: &[&str] = &["about", "states", "dropped", "note", "data unsent"];

/// The statements, by label, that quote the document, or concern comparison and time, which no history varies.
const OTHER_STATEMENTS: &[(&str, &[&str])] = &[
    (
        "attribute",
        &[
            "sent on %, although that request does not document it",
            "the read's response documents it",
            "the API requires it on create",
            "the API requires it on update",
            "not documented in the read's response",
            "order causes no diff",
            "letter case causes no diff",
            "JSON keys that the server adds cause no diff",
            "compared as %",
            "compared exactly",
            "elements are matched by %",
            "may change with each update",
            "read if a response has it",
            "keeps an imported value",
            "also allowed: %",
            "sensitive",
        ],
    ),
    ("create", &["may return 202 Accepted"]),
    (
        "settings",
        &[
            "retries for % ms if a read does not find a new object yet",
            "timeouts: %",
            // `api_quirks::applies` tests this key.
            "exact_writes is off: %",
        ],
    ),
    (
        "unsent",
        &[
            "string",
            "integer",
            "boolean",
            "object",
            "array of %",
            "union",
            "string, %",
            "integer, %",
            "boolean, %",
        ],
    ),
    ("unused", &["ignored in the mapping", "its inputs are %"]),
    ("wait", &["fails on %"]),
];

struct Claim<'a> {
    sheet: &'a Sheet,
    history: &'a History,
    row: &'a Row,
    statement: &'a str,
    /// What each `%` of the pattern stands for.
    parts: Vec<&'a str>,
}

impl Claim<'_> {
    /// The server's value of an attribute before and after `step`.
    fn stored(&self, step: &Step, address: &str) -> [Scalars; 2] {
        let property = self.sheet.property(address);
        step.stored
            .each_ref()
            .map(|object| scalars(at(object, &property)))
    }
}

#[derive(Default)]
pub struct Outcome {
    pub faults: Vec<String>,
    pub confirmed: Vec<&'static str>,
}

impl Outcome {
    fn add(&mut self, (pattern, check): Meaning, claim: &Claim<'_>, statement: &str) {
        match check(claim) {
            Some(true) => self.confirmed.push(pattern),
            Some(false) => self
                .faults
                .push(format!("false: {}: {statement}", claim.row.key())),
            None => {}
        }
    }
}

fn each<T>(occasions: impl IntoIterator<Item = T>, holds: impl FnMut(T) -> bool) -> Verdict {
    occasions
        .into_iter()
        .map(holds)
        .reduce(|left, right| left && right)
}

/// The meanings for the rows with some labels.
const MEANINGS: &[(&[&str], &[Meaning])] = &[
    (&["create"], lifecycle::CREATE),
    (&["destroy"], lifecycle::DESTROY),
    (&["then"], follow_ups::THEN),
    (
        &["create", "read", "update", "destroy", "then"],
        requests::REQUEST,
    ),
    (&["unsent", "unused"], requests::UNSENT),
    (&["wait"], lifecycle::WAIT),
    (&["gone"], lifecycle::GONE),
    (
        &["import", "replace", "clear", "unread"],
        lifecycle::CONSEQUENCES,
    ),
    (&["attribute"], validators::VALIDATOR),
    (&["attribute"], attributes::ATTRIBUTE),
    (&["data"], data_sources::SUMMARY),
    (
        &["data read", "data attribute", "data gone"],
        data_sources::OWN,
    ),
];

pub fn patterns() -> impl Iterator<Item = &'static str> {
    let all = MEANINGS
        .iter()
        .chain(unsaid::PROMISES)
        .flat_map(|(_, meanings)| meanings.iter());
    all.map(|(pattern, _)| *pattern)
}

fn meanings_for(table: &[(&[&str], &[Meaning])], row: &Row) -> Vec<Meaning> {
    let own = table
        .iter()
        .filter(|(labels, _)| labels.iter().any(|label| *label == row.label));
    own.flat_map(|(_, meanings)| meanings.iter().copied())
        .collect()
}

fn is_about_something_else(row: &Row, statement: &str) -> bool {
    let own = OTHER_STATEMENTS
        .iter()
        .filter(|(label, _)| *label == row.label);
    let mut patterns = own.flat_map(|(_, patterns)| patterns.iter());
    OTHER_ROWS.contains(&row.label.as_str())
        || patterns.any(|pattern| matched(pattern, statement).is_some())
}

pub fn judge(sheet: &Sheet, history: &History) -> Outcome {
    let mut outcome = Outcome::default();
    for row in &sheet.rows {
        let mut claim = Claim {
            sheet,
            history,
            row,
            statement: "",
            parts: Vec::new(),
        };
        for promise in meanings_for(unsaid::PROMISES, row) {
            outcome.add(promise, &claim, promise.0);
        }
        for statement in row
            .statements()
            .filter(|statement| !is_about_something_else(row, statement))
        {
            let mut meanings = meanings_for(MEANINGS, row).into_iter();
            match meanings.find_map(|meaning| Some((meaning, matched(meaning.0, statement)?))) {
                Some((meaning, parts)) => {
                    (claim.statement, claim.parts) = (statement, parts);
                    outcome.add(meaning, &claim, statement);
                }
                None => outcome
                    .faults
                    .push(format!("unknown: {}: {statement}", row.key())),
            }
        }
    }
    outcome
}
