//! `gen coverage`: reports which operations of the document are used, ignored and unused, which pages need a review,
//! the open questions, and the flaws of the document.

use super::arguments::{Format, InputArguments, formats};
use super::overview::{Mention, Warnings, flaws};
use super::{DONE, WRONG, findings, html_report, input, project, report, status};
use crate::diagnostic::{Diagnostic, Sink};
use crate::report::{Analysis, Coverage, one_line};
use crate::view::PageFinding;
use gen_review::findings::{Entry, Findings, of_provider};

const EXAMPLES: &str = "\
Examples:
  gen coverage
  gen coverage --verbose   # with every registry page that needs a review
  gen coverage --strict    # exit 1 while an operation is neither used nor ignored";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("format", |format| format.value_parser(formats(&["text", "json", "markdown", "html"]))))]
pub struct Arguments {
    #[command(flatten)]
    pub(super) input: InputArguments,
}

#[derive(serde::Serialize)]
struct WithPages {
    #[serde(flatten)]
    coverage: Coverage,
    pages: Vec<PageFinding>,
    findings: Vec<Entry>,
    questions: Vec<Entry>,
    /// These are apart, because programs expect each of `questions` to name a resource.
    provider_questions: Vec<Entry>,
}

pub fn run(Arguments { input }: &Arguments) -> u8 {
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    let passes_strict = report::is_complete(&sink, &analysis.model);
    let found = Findings::new(&analysis);
    for dismissal in found.unmatched_dismissals() {
        let note = format!(
            "`declined` has `{}`, but there is no such question; remove it",
            one_line(dismissal)
        );
        report::note(&note, input.format);
    }
    let questions = found.entries();
    let provider_questions = of_provider(&analysis);
    let all_questions = [provider_questions.as_slice(), questions.as_slice()].concat();
    let coverage = Coverage::new(&analysis);
    let model = &analysis.model;
    let pages = match status::weak_pages(model, &project::crate_folder(input, model)) {
        Ok(pages) => pages,
        Err(problem) => return report::problem(&problem, input.format),
    };
    let lines = pages
        .iter()
        .map(|one| format!("{}: {}  # {}", one.page, one.reason, one.mapping));
    let lines = Vec::from_iter(lines);
    match input.format {
        Format::Text => {
            report::out(&coverage.text_with_pages(input.verbose, lines));
            report::out(&findings::section(&all_questions, input.verbose));
            print_flaws(input, &analysis, &sink);
        }
        Format::Markdown => {
            report::out(&coverage.markdown_with_pages(input.verbose, lines));
            report::out(&findings::markdown(&all_questions, input.verbose));
        }
        Format::Json => report::json(&WithPages {
            coverage,
            pages,
            findings: found.audited(),
            questions,
            provider_questions,
        }),
        Format::Html => match html_report::page(input, &analysis, &found) {
            Ok(page) => report::out(&page.html),
            Err(problem) => return report::problem(&problem, input.format),
        },
    }
    report::enforce_strict(input, passes_strict, DONE)
}

/// `--verbose` and `--strict` have printed all diagnostics.
fn print_flaws(input: &InputArguments, analysis: &Analysis, sink: &Sink) {
    if input.verbose || input.strict {
        return;
    }
    let Analysis {
        api,
        mapping,
        model,
        ..
    } = analysis;
    let ignored = flaws::ignored(api, mapping, model, sink.diagnostics());
    let mention = |warning: &Diagnostic| {
        if flaws::is_flaw(warning, None) && !ignored.contains(warning) {
            Mention::Whole
        } else {
            Mention::None
        }
    };
    Warnings::hold(sink, &api.sources, input, &mention).print_below();
}
