//! `gen review --check`: prints what has changed since the review, and what the record does not cover.

use super::{MOST_NAMES, listed, output};
use crate::cli::arguments::Format;
use crate::cli::{DONE, WRONG, report};
use crate::files::Problem;
use gen_review::Verdict;
use serde_json::json;

/// Returns the exit code.
pub fn print(verdict: &Verdict, format: Format) -> u8 {
    if format == Format::Json {
        report::json(&json!(verdict));
    } else if verdict.has_passed() {
        let sheets = report::count(verdict.reviewed.len(), "sheet");
        report::out(&format!("{sheets} reviewed\n"));
    } else {
        report::out(&failure(verdict));
    }
    if !verdict.has_passed() {
        return WRONG;
    }
    for note in limits(verdict) {
        report::note(&note, format);
    }
    warn_of_lock(&verdict.not_covered.not_regenerated, format);
    DONE
}

/// It is no failure, because a review usually precedes the regeneration.
fn warn_of_lock(sheets: &[String], format: Format) {
    if sheets.is_empty() {
        return;
    }
    let warning = Problem {
        sentence: format!("the provider that was last generated differs from these sheets: {}", listed(sheets)),
        help: "run `gen provider` or `gen install` again; `gen review NAME…` and `gen diff` show the differences".to_owned(),
    };
    report::message("warning", &warning, format);
}

fn failure(verdict: &Verdict) -> String {
    let mut text = String::new();
    for (label, names) in [
        ("changed since the review", &verdict.changed),
        ("not reviewed", &verdict.unreviewed),
        ("accepted, but no longer generated", &verdict.removed),
    ] {
        if !names.is_empty() {
            text += &format!("{label}: {}\n", listed(names));
        }
    }
    if !verdict.changed.is_empty() {
        text += &format!("\n{}\n", verdict.differences(MOST_NAMES, output()));
    }
    if verdict.changed.is_empty() && verdict.unreviewed.is_empty() {
        return text + "`gen review --accept NAME…` accepts their removal\n";
    }
    text + "`gen review NAME…` prints them, and `gen review --accept NAME…` accepts them\n"
}

/// What a check that has passed does not show.
fn limits(verdict: &Verdict) -> Vec<String> {
    let not_covered = &verdict.not_covered;
    let mut notes = Vec::new();
    if !not_covered.unaccepted.is_empty() {
        notes.push(format!(
            "the check does not cover the sheets that are not accepted yet: {}; `gen review NAME…` prints them",
            listed(&not_covered.unaccepted)
        ));
    }
    if !not_covered.partly_accepted.is_empty() {
        notes.push(format!(
            "accepted with gen 0.1.5: {}. For these, the check does not cover data sources, a removed resource, \
             404 and 410 in `gone`, retries, state upgrades, `derived` and other settings without a row; accept them again to cover those",
            listed(&not_covered.partly_accepted)
        ));
    }
    if not_covered.hand_written_code {
        notes.push("the check does not cover the code of hooks and hand-written types".to_owned());
    }
    notes
}
