//! `gen coverage`: reports which operations of the document are used, ignored and unused, and which pages need a review.

use super::arguments::{Format, InputArguments, formats};
use super::{DONE, WRONG, input, report};
use crate::examples;
use crate::render::coverage_page;
use crate::report::Coverage;
use crate::view::{PageFinding, review_pages};

const EXAMPLES: &str = "\
Examples:
  gen coverage --spec openapi.yaml
  gen coverage --spec openapi.yaml --verbose   # with every registry page that needs a review
  gen coverage --spec openapi.yaml --format html > coverage.html
  gen coverage --spec openapi.yaml --strict    # exit 1 while an operation is neither used nor ignored";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("format", |format| format.value_parser(formats(&["text", "json", "markdown", "html"]))))]
pub struct Arguments {
    #[command(flatten)]
    input: InputArguments,
}

#[derive(serde::Serialize)]
struct WithPages {
    #[serde(flatten)]
    coverage: Coverage,
    pages: Vec<PageFinding>,
}

pub fn run(Arguments { input }: &Arguments) -> u8 {
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    let coverage = Coverage::new(&analysis, &sink);
    let model = &analysis.model;
    let mut own = match examples::all(model, &input::crate_folder(input, model)) {
        Ok(all) => all,
        Err(problem) => return report::problem(&problem, input.format),
    };
    own.retain(|one| one.source.is_some() && one.is_of_resource());
    let pages = review_pages(model, &|name| own.iter().any(|one| one.type_name() == name));
    let lines = pages
        .iter()
        .map(|one| format!("{}: {}  # {}", one.page, one.reason, one.mapping));
    let lines = Vec::from_iter(lines);
    match input.format {
        Format::Text => report::out(&coverage.text_with_pages(input.verbose, lines)),
        Format::Markdown => report::out(&coverage.markdown_with_pages(input.verbose, lines)),
        Format::Json => report::json(&WithPages { coverage, pages }),
        Format::Html => match coverage_page(&coverage) {
            Ok(page) => report::out(&page),
            Err(problem) => return report::problem(&problem, input.format),
        },
    }
    report::enforce_strict(input, report::is_complete(&sink, &analysis.model), DONE)
}
