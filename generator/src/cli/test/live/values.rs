//! Tells the user which values the live test lacks: before a run, or as a draft of the overrides.

use super::{Arguments, files, problem};
use crate::cli::arguments::Format;
use crate::cli::{DONE, project, report};
use crate::diagnostic::harmless;
use crate::files::Problem;
use crate::report::Analysis;
use gen_live::{Forecast, InvalidValues, Options, Searches, Selection};
use std::path::Path;

pub fn announce(
    arguments: &Arguments,
    options: &Options,
    analysis: &Analysis,
    selection: &Selection,
) {
    let input = &arguments.input;
    mention_unused_overrides(arguments);
    mention_skipped(arguments, options, selection);
    let text = Forecast::new(options, analysis, selection).text(input.verbose);
    if !text.is_empty() {
        let help =
            "`--draft-overrides FILE` in place of `--live` writes a rule to fill in for each.";
        report::note(&harmless(&(text + help)), input.format);
    }
}

/// For a dry run: prints the lines that the overrides lack, and the guesses that the run would make.
pub fn print_missing(
    arguments: &Arguments,
    options: &Options,
    analysis: &Analysis,
    selection: &Selection,
) {
    mention_unused_overrides(arguments);
    if arguments.input.format != Format::Json {
        report::out(&harmless(
            &Forecast::new(options, analysis, selection).preview(),
        ));
    }
}

/// Ends a run that its `invalid` values are sure to fail, and warns any other. A run with a record can succeed although a
/// resource fails.
pub fn reject_invalid(
    arguments: &Arguments,
    invalid: &InvalidValues,
    has_record: bool,
) -> Result<(), Problem> {
    if invalid.messages.is_empty() {
        return Ok(());
    }
    let path = crate::cli::test::overrides_path(arguments).unwrap_or_default();
    let mistakes = problem(
        format!(
            "`{}` has invalid values:\n  {}",
            path.display(),
            Vec::from_iter(invalid.messages.iter().map(String::as_str)).join("\n  ")
        ),
        "correct each value, or narrow the `match` of its rule; `gen explain RESOURCE.ARGUMENT` describes the argument",
    );
    let tolerates_failures = (has_record || arguments.record) && !arguments.live.dry_run;
    if !invalid.fails_run || tolerates_failures || arguments.live.draft_overrides.is_some() {
        report::message("warning", &mistakes, arguments.input.format);
        return Ok(());
    }
    Err(mistakes)
}

/// Names the skipped resources that the user has asked for or given values, so that the run can be stopped at once.
fn mention_skipped(arguments: &Arguments, options: &Options, selection: &Selection) {
    for (name, reason) in &selection.skipped {
        let entry = &options.overrides["resources"][name];
        let is_expected = options.named.contains(name) || entry.is_object();
        if is_expected && entry["skip"].is_null() {
            report::note(
                &harmless(&format!("`{name}` will be skipped: {reason}")),
                arguments.input.format,
            );
        }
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
            "The document shows no argument that needs a value from you, so `{}` has no rule.",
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
