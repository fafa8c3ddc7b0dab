//! `gen coverage`: reports which operations of the document are used, ignored and unused.

use super::arguments::{Format, InputArguments, formats};
use super::{DONE, WRONG, input, report};
use crate::render::coverage_page;
use crate::report::Coverage;

const EXAMPLES: &str = "\
Examples:
  gen coverage --spec openapi.yaml
  gen coverage --spec openapi.yaml --format html > coverage.html
  gen coverage --spec openapi.yaml --strict    # exit 1 while an operation is neither used nor ignored";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("format", |format| format.value_parser(formats(&["text", "json", "markdown", "html"]))))]
pub struct Arguments {
    #[command(flatten)]
    input: InputArguments,
}

pub fn run(Arguments { input }: &Arguments) -> u8 {
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    let coverage = Coverage::new(&analysis, &sink);
    match input.format {
        Format::Text => report::out(&coverage.text(input.verbose)),
        Format::Markdown => report::out(&coverage.markdown(input.verbose)),
        Format::Json => report::json(&coverage),
        Format::Html => match coverage_page(&coverage) {
            Ok(page) => report::out(&page),
            Err(problem) => return report::problem(&problem, input.format),
        },
    }
    report::enforce_strict(input, report::is_complete(&sink, &analysis.model), DONE)
}
