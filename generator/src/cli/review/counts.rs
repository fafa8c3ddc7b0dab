//! Reports for `gen provider` and `gen diff` how many resources are reviewed, changed since, and proven.

use super::record_file;
use crate::cli::arguments::{Format, InputArguments};
use crate::cli::{overview, project, proofs, report};
use crate::model::Provider;
use crate::openapi::Api;
use gen_review::{Record, Tally};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::path::Path;

/// The record of a run, which is compared with the model while the document is still in memory.
pub struct Reviews {
    record: Option<Record>,
    with_other_evidence: BTreeSet<String>,
}

#[derive(Clone, Copy)]
pub struct Counts {
    tally: Tally,
    /// Whether the review or the live test has a record.
    pub has_record: bool,
}

impl Reviews {
    /// A damaged record is only a note, because no exit code of these commands depends on it.
    pub fn open(input: &InputArguments, folder: &Path) -> Self {
        let record =
            record_file::read(&project::review_record(input, folder)).unwrap_or_else(|problem| {
                report::message("note", &problem, input.format);
                None
            });
        Self {
            record,
            with_other_evidence: BTreeSet::new(),
        }
    }

    pub fn compare(&mut self, api: &Api, model: &Provider) {
        if let Some(record) = &self.record {
            self.with_other_evidence = gen_review::with_other_evidence(api, model, record);
        }
    }

    /// The names of the resources whose sheets have been accepted.
    pub fn accepted(&self, model: &Provider) -> BTreeSet<String> {
        let names = model
            .resources
            .keys()
            .map(|name| overview::short(model, name));
        let is_accepted = |name: &&str| {
            self.record
                .as_ref()
                .is_some_and(|record| record.has_accepted(name))
        };
        names.filter(is_accepted).map(str::to_owned).collect()
    }

    /// `folder` is the model's crate.
    pub fn count(self, input: &InputArguments, model: &Provider, folder: &Path) -> Counts {
        let proven = proofs::proven(input, model, folder);
        let has_record = self.record.is_some() || proven.is_some();
        let record = self.record.unwrap_or_default();
        let mut tally = Tally::of(model, &record, &self.with_other_evidence);
        tally.proven = proven.map_or(0, |names| names.len());
        Counts { tally, has_record }
    }
}

impl Counts {
    /// Whether there are resources, and all of them are accepted.
    pub fn is_reviewed(self) -> bool {
        self.tally.resources > 0 && self.tally.is_complete()
    }

    pub fn is_proven(self) -> bool {
        self.tally.proven == self.tally.resources
    }

    pub fn text(self, format: Format) -> String {
        let hint = if self.tally.is_complete() {
            ""
        } else {
            "; see `gen review`"
        };
        match format {
            _ if self.tally.resources == 0 => String::new(),
            Format::Markdown => format!("\n### Review\n\n{}{hint}.\n", self.tally),
            Format::Text | Format::Json | Format::Html => format!("review: {}{hint}\n", self.tally),
        }
    }

    /// Adds the key `review` to a command's result.
    pub fn add_to(self, mut result: Json) -> Json {
        result["review"] = json!(self.tally);
        result
    }
}
