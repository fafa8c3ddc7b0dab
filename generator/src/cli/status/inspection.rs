//! The parts of a status that need the document, which a command that generates frees before its model is complete.

use crate::cli::arguments::InputArguments;
use crate::cli::project;
use crate::cli::review::read_record;
use crate::diagnostic::Sink;
use crate::files::Problem;
use crate::mapping::Mapping;
use crate::model::Provider;
use crate::openapi::Api;
use crate::report::Analysis;
use gen_review::findings::{self, Entry, Findings};
use gen_review::{Record, Standings, with_other_evidence};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

#[derive(Default)]
pub struct Inspection {
    record: Record,
    with_other_evidence: BTreeSet<String>,
    provider_questions: Vec<Entry>,
    /// By type name.
    questions: BTreeMap<String, Vec<Entry>>,
}

impl Inspection {
    /// Reads the record of the review. `folder` is the crate, for a command that reads only models.
    pub fn open(input: &InputArguments, folder: &Path) -> Result<Self, Problem> {
        let record = read_record(&project::review_record(input, folder))?;
        Ok(Self {
            record: record.unwrap_or_default(),
            ..Self::default()
        })
    }

    /// The questions get no repairs, because those take time to find.
    pub fn inspect(&mut self, api: &Api, mapping: &Mapping, model: &Provider, warned: &Sink) {
        self.with_other_evidence = with_other_evidence(api, model, &self.record);
        for question in findings::open_by_type(api, mapping, model, warned) {
            self.add(question);
        }
    }

    pub(super) fn of_analysis(
        input: &InputArguments,
        analysis: &Analysis,
        found: &Findings,
    ) -> Result<Self, Problem> {
        let mut inspection = Self::open(input, Path::new(""))?;
        inspection.with_other_evidence =
            with_other_evidence(&analysis.api, &analysis.model, &inspection.record);
        let of_types = found.by_resource().into_values().flatten();
        for question in findings::of_provider(analysis).into_iter().chain(of_types) {
            inspection.add(question);
        }
        Ok(inspection)
    }

    fn add(&mut self, question: Entry) {
        if question.is_candidate {
            return;
        }
        match question.resources.first().cloned() {
            Some(type_name) => self.questions.entry(type_name).or_default().push(question),
            None => self.provider_questions.push(question),
        }
    }

    pub(super) fn standings(&self, model: &Provider) -> Standings {
        Standings::of(model, &self.record, &self.with_other_evidence)
    }

    /// Those of the provider, and those of the types by type name.
    pub(super) fn into_questions(self) -> (Vec<Entry>, BTreeMap<String, Vec<Entry>>) {
        (self.provider_questions, self.questions)
    }
}
