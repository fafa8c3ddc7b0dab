//! Tells the user which values the live test lacks: before a run, or as a draft of the overrides.

use super::{Arguments, files, problem};
use crate::cli::{DONE, project, report};
use crate::diagnostic::harmless;
use crate::files::Problem;
use crate::report::Analysis;
use gen_live::{Forecast, Options, Searches, Selection};
use std::path::Path;

pub fn announce(
    arguments: &Arguments,
    options: &Options,
    analysis: &Analysis,
    selection: &Selection,
) {
    let input = &arguments.input;
    mention_unused_overrides(arguments);
    let text = Forecast::new(options, analysis, selection).text(input.verbose);
    if !text.is_empty() {
        let help =
            "`--draft-overrides FILE` in place of `--live` writes a rule to fill in for each.";
        report::note(&harmless(&(text + help)), input.format);
    }
}

fn mention_unused_overrides(arguments: &Arguments) {
    let Some(beside) = project::overrides(&arguments.input) else {
        return;
    };
    let given =
        crate::cli::test::overrides_path(arguments).and_then(|path| path.canonicalize().ok());
    if beside.canonicalize().ok() != given {
        let unused = problem(
            format!(
                "`{}` is beside the mapping, and this run does not read it",
                beside.display()
            ),
            &format!(
                "to use it, pass `--overrides {}`",
                report::shell_word(&beside)
            ),
        );
        report::message("note", &unused, arguments.input.format);
    }
}

/// Implements `--draft-overrides`.
pub fn draft_overrides(
    arguments: &Arguments,
    analysis: Analysis,
    path: &Path,
) -> Result<u8, Problem> {
    let input = &arguments.input;
    if path.is_file() {
        return Err(problem(
            format!("`{}` exists, and was left as it is", path.display()),
            "to print the rules that it still lacks, pass it to `--overrides`, with `--draft-overrides -`",
        ));
    }
    let analysis = gen_lower::with_references(analysis);
    let mut options = super::options(arguments, super::NO_SERVER, &analysis, Searches::default())?;
    let record = super::RecordFile::open(arguments)?;
    let selection = super::select(arguments, &mut options, &analysis, &record)?;
    let forecast = Forecast::new(&options, &analysis, &selection);
    mention_unused_overrides(arguments);
    if path == Path::new("-") {
        report::out(&harmless(&forecast.overrides()));
        return Ok(DONE);
    }
    files::write(path, harmless(&forecast.overrides()))
        .map_err(|why| problem(why, "check the folder and its permissions"))?;
    let next = match forecast.text(input.verbose) {
        text if text.is_empty() => format!(
            "The document shows no argument without a sample, so `{}` has no rule.",
            path.display()
        ),
        text => format!(
            "{text}Fill in their rules, and pass `--overrides {}` with `--live`.",
            report::shell_word(path)
        ),
    };
    report::note(&harmless(&next), input.format);
    Ok(DONE)
}
