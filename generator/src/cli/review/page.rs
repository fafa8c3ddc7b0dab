//! The sheets of `gen report`, in the state that `gen review` gives them.

use super::record_file;
use crate::cli::arguments::InputArguments;
use crate::cli::{project, report};
use crate::report::Analysis;
use gen_review::findings::Findings;
use gen_review::{Detail, Review, Sheet, Subject};
use std::path::Path;

/// A damaged record is only a note, and leaves every sheet unreviewed.
pub fn sheets(input: &InputArguments, analysis: &Analysis, findings: &Findings) -> Vec<Sheet> {
    let record = match record_file::read(&project::review_record(input, Path::new(""))) {
        Ok(record) => record.unwrap_or_default(),
        Err(problem) => {
            report::message("note", &problem, input.format);
            gen_review::Record::default()
        }
    };
    let proven = super::proven(input, analysis);
    let locked = project::locked_model(input, &analysis.model);
    let review = Review::new(analysis, &record, &proven).with_lock(locked.as_ref());
    let subjects = [
        vec![Subject::Provider],
        review.resources(),
        review.other_types(),
    ]
    .concat();
    review.sheets_with(&subjects, findings, Detail::Brief)
}
