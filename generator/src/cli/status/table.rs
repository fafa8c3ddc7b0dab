//! Prints a status as a table with one row for each resource.
//!
//! ```text
//! RESOURCE  REVIEW    LIVE            QUESTIONS
//! team      not read  failed: create  2
//! ticket    accepted  passed
//! ```

use super::{Status, TypeStatus};
use crate::cli::report::count;
use crate::evolve::{self, Change};
use crate::report::one_line;
use gen_live::{RecordedVerdict, Summary};
use gen_review::{Risks, State, Table};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// The words of one row. A cell is empty if there is nothing to report.
#[derive(Debug, Serialize)]
pub struct Cells {
    pub review: String,
    pub live: String,
    pub questions: String,
    pub waived: String,
    pub page: String,
    pub changes: String,
}

impl Status {
    /// `acme: 8 resources, 3 questions`
    pub fn headline(&self) -> String {
        format!(
            "{}: {}, {}",
            self.provider,
            count(self.resources().count(), "resource"),
            count(self.all_questions().count(), "question")
        )
    }

    /// Another type has a row only if there is more to report than its review. The rest are counted.
    pub fn table(&self) -> String {
        self.table_with_risks(&[])
    }

    /// The types that have failed come first, then those of `risks` in their order.
    pub fn ranked(&self, risks: &[Risks]) -> Vec<&TypeStatus> {
        let names = risks.iter().map(|risks| risks.type_name.as_str());
        let ranks: BTreeMap<&str, usize> = names.zip(0..).into_map();
        let mut types: Vec<&TypeStatus> = self.types.iter().collect();
        types.order_by_key(|status| {
            let rank = ranks.get(status.address.as_str()).copied();
            (!status.has_failed(), rank.unwrap_or(usize::MAX))
        });
        types
    }

    /// Like [`Self::table`], with the `risks` of the resources that need a review.
    pub fn table_with_risks(&self, risks: &[Risks]) -> String {
        let (listed, counted): (Vec<&TypeStatus>, Vec<&TypeStatus>) = self
            .ranked(risks)
            .into_iter()
            .partition(|status| status.has_row());
        let since = format!("SINCE {}", self.last_release.as_deref().unwrap_or_default());
        let mut table = Table::new(&[
            "RESOURCE",
            "REVIEW",
            "LIVE",
            "QUESTIONS",
            "WAIVED",
            "PAGE",
            since.as_str(),
            "RISKS",
        ]);
        for status in listed {
            let cells = status.cells();
            table.push(vec![
                status.name.clone(),
                cells.review,
                cells.live,
                cells.questions,
                cells.waived,
                cells.page,
                cells.changes,
                status.risks_cell(risks),
            ]);
        }
        let mut lines = table.lines();
        lines.extend(other_types(&counted));
        if !self.changes.is_empty() {
            let changes = tally(&self.changes);
            lines.push(format!(
                "The provider block and removed types: {changes} (gen diff --released)"
            ));
        }
        lines.into_iter().map(|line| line + "\n").collect()
    }
}

fn other_types(types: &[&TypeStatus]) -> Option<String> {
    let counts = [State::Unreviewed, State::Reviewed]
        .into_iter()
        .filter_map(|state| {
            let number = types.iter().filter(|other| other.review == state).count();
            (number > 0).then(|| format!("{number} {}", state.label()))
        });
    let counts = counts.collect::<Vec<_>>().join(", ");
    (!counts.is_empty()).then(|| format!("Other types: {counts}"))
}

impl TypeStatus {
    fn has_row(&self) -> bool {
        self.is_resource()
            || self.review == State::Changed
            || !self.questions.is_empty()
            || !self.changes.is_empty()
    }

    pub fn cells(&self) -> Cells {
        let waived = self.live.as_ref().map_or(0, |live| live.waived.len());
        let page = if self.page.is_empty() { "" } else { "weak" };
        Cells {
            review: self.review.label().to_owned(),
            live: self.live.as_ref().map(verdict).unwrap_or_default(),
            questions: unless_zero(self.questions.len()),
            waived: unless_zero(waived),
            page: page.to_owned(),
            changes: self.changes_cell(),
        }
    }

    fn risks_cell(&self, risks: &[Risks]) -> String {
        match risks.iter().find(|risks| risks.type_name == self.address) {
            Some(risks) if self.is_unreviewed() => risks.reasons.join("; "),
            _ => String::new(),
        }
    }

    fn changes_cell(&self) -> String {
        // A resource's changes include the addition of its data sources.
        let adds_it = if self.is_resource() {
            Change::adds_resource
        } else {
            Change::adds_type
        };
        if self.changes.iter().any(adds_it) {
            return "new".to_owned();
        }
        tally(&self.changes)
    }
}

/// As `gen diff` counts: a change that a resource shares with its data sources is one.
fn tally(changes: &[Change]) -> String {
    let entries = evolve::entries(changes);
    let breaking = entries
        .iter()
        .filter(|entry| entry.first().breaking)
        .count();
    match (entries.len(), breaking) {
        (0, _) => String::new(),
        (all, 0) => count(all, "change"),
        (all, _) => format!("{}, {breaking} breaking", count(all, "change")),
    }
}

fn verdict(live: &Summary) -> String {
    let verdict = match live.verdict {
        RecordedVerdict::Untested => "untested".to_owned(),
        RecordedVerdict::Skipped => "skipped".to_owned(),
        RecordedVerdict::Incomplete => "incomplete".to_owned(),
        RecordedVerdict::Passed => "passed".to_owned(),
        RecordedVerdict::Failed if live.waiver.is_some() => "failed, waived".to_owned(),
        RecordedVerdict::Failed => format!("failed: {}", failed_checks(live)),
    };
    if live.stale.is_empty() {
        verdict
    } else if live.verdict == RecordedVerdict::Passed {
        "stale".to_owned()
    } else {
        format!("{verdict} (stale)")
    }
}

fn failed_checks(live: &Summary) -> String {
    let checks = live.failures.iter().map(|failure| one_line(&failure.check));
    let checks: BTreeSet<String> = checks.collect();
    checks.into_iter().collect::<Vec<_>>().join(", ")
}

fn unless_zero(number: usize) -> String {
    if number == 0 {
        String::new()
    } else {
        number.to_string()
    }
}
