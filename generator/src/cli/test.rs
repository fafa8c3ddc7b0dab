//! `gen test`: runs each resource's lifecycle against a mock of the API, without compiling, and prints the results.
//! `live` handles `--live`, which uses a real server.

mod causes;
mod examples;
mod hooks;
mod live;
mod schemas;
mod text;

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, findings, input, project, report, whole_file, yaml_file};
use crate::diagnostic::{Sink, nearest};
use crate::files::Problem;
use crate::lifecycle::Tests;
use crate::mock_resources::Descriptions;
use crate::model::Provider;
use crate::report::{Analysis, one_line};
use crate::{openapi, source, view};
use gen_review::findings::{Entry, Findings};
use indicatif::{ProgressBar, ProgressStyle};
use openapi_mock::Document;
use serde_json::Value as Json;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tfsdk_acceptance::{Cases, Checks, KNOWN_FAILURES, OVERRIDES, Report, overrides_for_mock};

const EXAMPLES: &str = "\
Examples:
  gen test
  gen test pet --verbose    # with every request
  gen test pet --attributes
  gen test --record
  gen test --draft-overrides overrides.yaml
  ACME_TOKEN=... gen test --live http://127.0.0.1:3000 --quick --fix";

const STRICT: &str = "Also exit with 1 for a warning, an unused operation, a skipped or incomplete resource, or a wrong generated example";

/// The default time limit for one test against the mock, in seconds.
const TIMEOUT: u32 = 30;

/// Without a terminal, the time between two lines of progress.
const SILENCE: Duration = Duration::from_secs(10);

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("strict", |flag| flag.help(STRICT)))]
pub struct Arguments {
    /// The resources to test; the provider's prefix is optional [default: all]
    #[arg(value_name = "RESOURCE")]
    resources: Vec<String>,

    /// Your own values and skips [default: `tests/overrides.yaml` in the crate of `--lock`; without `--spec`, else `overrides.yaml` beside the mapping, else that of the project's locked crate]
    #[arg(long, value_name = "FILE")]
    overrides: Option<PathBuf>,

    /// Write the failures to `tests/known_failures.yaml` in the locked crate, whose `cargo test` then tolerates them;
    /// with `--live`, write all results to `live.record.yaml` beside the mapping, which later runs must keep
    #[arg(long)]
    record: bool,

    /// Also test each attribute on its own, down to DEPTH levels of nesting [default: 1]
    #[arg(long, value_name = "DEPTH", require_equals = true, num_args = 0..=1, default_missing_value = "1")]
    attributes: Option<u8>,

    /// The time limit for one test, or with `--live` for one Terraform command [default: 30; 120 with `--live`]
    #[arg(long, value_name = "SECONDS")]
    timeout: Option<u32>,

    #[command(flatten)]
    input: InputArguments,

    #[command(flatten)]
    live: live::LiveArguments,
}

type Reports = BTreeMap<String, Report>;

/// The findings, by type name.
type Found = BTreeMap<String, Vec<Entry>>;

/// The arguments that no response shows, by type name.
type NeverRead = BTreeMap<String, Vec<String>>;

/// Why `--record` cannot write the failures on the mock. `may_have_crate` is false once no crate can be the lock.
fn record_conflict(arguments: &Arguments, may_have_crate: bool) -> Option<&'static str> {
    if !arguments.record || arguments.live.url.is_some() {
        None
    } else if !arguments.resources.is_empty() || arguments.attributes.is_some() {
        Some("without `--live`, `--record` cannot be used with resources or `--attributes`\n")
    } else if !may_have_crate {
        Some(
            "without `--live`, `--record` writes into a crate of `gen provider`: pass its folder as `--lock`\n",
        )
    } else {
        None
    }
}

fn usage_error(message: &str) -> u8 {
    let error = clap::Error::raw(clap::error::ErrorKind::ArgumentConflict, message);
    report::err(&error.to_string());
    u8::try_from(error.exit_code()).unwrap_or(WRONG)
}

/// Adds the project's inputs, overrides and journal to a command line that names no document.
pub(super) fn complete(arguments: &mut Arguments) -> Result<(), u8> {
    project::complete(&mut arguments.input)?;
    if arguments.input.project.is_none() {
        return Ok(());
    }
    // The crate's own tests, for which failures on the mock are recorded, read only the crate's overrides.
    let records_for_crate = arguments.record && arguments.live.url.is_none();
    if !records_for_crate
        && overrides_path(arguments).is_none()
        && let Some(path) = project::overrides(&arguments.input)
    {
        project::announce_file("overrides", &path, &arguments.input);
        arguments.overrides = Some(path);
    }
    let journal = &mut arguments.live.journal;
    if journal.as_os_str() == live::JOURNAL && !journal.exists() {
        *journal = project::root(&arguments.input).join(live::JOURNAL);
    }
    Ok(())
}

pub fn run(arguments: &Arguments) -> u8 {
    let input = &arguments.input;
    let has_crate = || project::locked_crate(input).is_some();
    // The project's lock is found with the provider's name.
    if let Some(message) = record_conflict(arguments, has_crate() || project::follows_lock(input)) {
        return usage_error(message);
    }
    let Some((analysis, sink)) = analyse(arguments) else {
        return WRONG;
    };
    if let Some(message) = record_conflict(arguments, has_crate()) {
        return usage_error(message);
    }
    let complete = report::is_complete(&sink, &analysis.model);
    hooks::connect(input, &analysis.model);
    warn_of_duplicate_overrides(arguments);
    if let Some(path) = &arguments.live.draft_overrides {
        return live::draft_overrides(arguments, analysis, path)
            .unwrap_or_else(|problem| report::problem(&problem, input.format));
    }
    let nowhere = arguments.live.replay.as_ref().map(|_| live::NO_SERVER);
    if let Some(url) = arguments.live.url.as_deref().or(nowhere) {
        report::mapping_warnings(&sink, &analysis.api.sources, input);
        return live::run(arguments, url, analysis, complete)
            .unwrap_or_else(|problem| report::problem(&problem, input.format));
    }
    let mut never_read: NeverRead = (analysis.model.resources.iter())
        .map(|(name, resource)| (name.clone(), view::never_read(resource)))
        .collect();
    let (mut reports, examples, findings) = match test(arguments, &analysis) {
        Ok(results) => results,
        Err(problem) => return report::problem(&problem, input.format),
    };
    never_read.retain(|name, paths| reports.contains_key(name) && !paths.is_empty());
    let (found, questions) = (findings.audited_by_resource(), findings.by_resource());
    if !arguments.record {
        causes::excuse_predicted_stops(&mut reports, &questions);
    }
    let causes = causes::of(&reports, &found, &analysis);
    let failed = reports
        .values()
        .filter(|one| one.failure().is_some())
        .count();
    let skipped = reports
        .values()
        .filter(|one| one.outcome.skipped.is_some())
        .count();
    let passed = reports.len() - failed - skipped;
    let unrun = needing_crate(&reports, &analysis);
    let are_confirmed = are_expressions_confirmed(&reports, &analysis);
    if input.format == Format::Json {
        report::json(
            &serde_json::json!({"passed": passed, "failed": failed, "skipped": skipped, "resources": reports, "never_read": never_read, "examples": examples.json(), "findings": found, "questions": questions, "causes": causes}),
        );
    } else {
        reports.retain(|name, _| !unrun.contains(&name.as_str()));
        report::out(&text::table(&reports, &questions));
        report::out(&text::unverified(&never_read));
        report::out(&text::statements(&reports, input.verbose));
        report::out(&text::untested(&reports));
        report::out(&text::details(&reports, &causes, input.verbose));
        // A repair may end a failure.
        report::out(&match input.verbose || failed > 0 {
            true => findings::section(&findings.entries(), input.verbose),
            false => findings::headlines(&findings.entries()),
        });
        report::out(&examples.text());
        if passed > 0 {
            report::out(text::LIMIT_OF_A_PASS);
        }
        report::out(&format!(
            "\n{passed} passed, {failed} failed, {skipped} skipped{}\n",
            text::passed_with_questions(&reports, &questions)
        ));
    }
    hooks::print_unrun(
        &unrun,
        &hooks::command(input, &analysis.model),
        input.format,
    );
    report::enforce_strict(
        input,
        complete && skipped == 0 && are_confirmed,
        if failed == 0 && !examples.has_failure(input.strict) || arguments.record {
            DONE
        } else {
            WRONG
        },
    )
}

/// A test of named resources on the mock lowers only the types near them, unless something written by hand may need others.
fn analyse(arguments: &Arguments) -> Option<(Analysis, Sink)> {
    let (input, names, live) = (&arguments.input, &arguments.resources, &arguments.live);
    if live.fix {
        return input::analyse_by(input, gen_lower::analyse_draft);
    }
    if names.is_empty() {
        return input::analyse(input);
    }
    if live.url.is_some() || live.replay.is_some() || live.draft_overrides.is_some() {
        return input::analyse_about(input, names);
    }
    let (analysis, sink) = input::analyse_only(input, names)?;
    let model = &analysis.model;
    let has_own_parts =
        || hooks::are_declared(model) || examples::has_handwritten(arguments, model);
    if analysis.partial.is_some() && has_own_parts() {
        return input::analyse_about(input, names);
    }
    Some((analysis, sink))
}

fn test(
    arguments: &Arguments,
    analysis: &Analysis,
) -> Result<(Reports, examples::Checked, Findings), Problem> {
    let cases = cases(arguments, analysis)?;
    hooks::compile(&analysis.model, cases.resources.keys())?;
    let checks = view::checks(&analysis.model, &cases);
    let checks = overridden(arguments, analysis, checks, Checks::overridden)?;
    let parse = |_: &Json, text: &str| source::from_yaml(text);
    let overrides = overridden(arguments, analysis, Json::Null, parse)?;
    let bundle = crate::mock_moves::add(openapi::bundle(&analysis.api), &analysis.model);
    let findings = Findings::of_some(analysis, &|name| cases.resources.contains_key(name));
    let described =
        Descriptions::for_tests(&analysis.mapping, &analysis.model, &findings.entries());
    let mut bundle = described.add_to_bundle(bundle);
    // Recorded failures are those of the crate's tests, whose mock is lenient.
    bundle[openapi_mock::STRICT] = (!arguments.record).into();
    let document = Document::new(bundle).map_err(|error| Problem::bug(&error.to_string()))?;
    let style = ProgressStyle::with_template("{bar:30} {pos}/{len} ({elapsed}) {wide_msg}");
    let bar = ProgressBar::new(cases.resources.len() as u64)
        .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    bar.enable_steady_tick(Duration::from_millis(250));
    let tests = Tests {
        cases: &cases,
        checks: &checks,
        overrides: Some(&overrides),
        document: &document,
        limit: Duration::from_secs(arguments.timeout.unwrap_or(TIMEOUT).into()),
        attribute_depth: arguments.attributes.map_or(0, usize::from),
    };
    let reported = Cell::new(Instant::now());
    let mut reports = tests.run(&analysis.model, |name| {
        bar.set_message(name.to_owned());
        bar.inc(1);
        if bar.is_hidden()
            && arguments.input.format == Format::Text
            && reported.get().elapsed() > SILENCE
        {
            reported.set(Instant::now());
            report::err(&format!(
                "tested {} of {} resources\n",
                bar.position(),
                cases.resources.len()
            ));
        }
    });
    bar.set_message("examples");
    let examples = examples::check(arguments, analysis, tests, &reports);
    if !arguments.record {
        reports.values_mut().for_each(show_further_failure);
    }
    bar.finish_and_clear();
    if let (true, Some(folder)) = (arguments.record, project::locked_crate(&arguments.input)) {
        let unrun = needing_crate(&reports, analysis);
        record(&reports, &unrun, &folder.join(KNOWN_FAILURES))?;
    }
    Ok((reports, examples?, findings))
}

/// Whether the mock has followed the whole mapping of each resource with expressions. The fault of an optional
/// argument's expression shows only there.
fn are_expressions_confirmed(reports: &Reports, analysis: &Analysis) -> bool {
    let resources = analysis.model.resources.iter();
    let converted = resources.filter(|(_, resource)| !resource.expressions().is_empty());
    let reports = converted.filter_map(|(name, _)| reports.get(name));
    let mut statements = reports.flat_map(|report| &report.statements);
    statements.all(|statement| statement.obstacle.is_none())
}

/// Where a test fails on both mocks, the one that guesses may only have misread the operations.
fn show_further_failure(report: &mut Report) {
    if let Some(followed) = report.as_stated.take()
        && followed.verdicts().count() > report.verdicts().count()
    {
        *report = *followed;
    }
}

fn needing_crate<'a>(reports: &Reports, analysis: &'a Analysis) -> Vec<&'a str> {
    let resources = analysis.model.resources.iter();
    let unrun = resources.filter(|(name, resource)| {
        reports.contains_key(*name) && gen_declared::lacks_hooks(resource)
    });
    unrun.map(|(name, _)| name.as_str()).collect()
}

/// The `unrun` resources keep their entries.
fn record(reports: &Reports, unrun: &[&str], path: &Path) -> Result<(), Problem> {
    let _turn = whole_file::take_turn(path);
    let earlier = source::read_text(path).unwrap_or_default();
    let earlier: BTreeMap<String, Json> = source::from_yaml(&earlier).unwrap_or_default();
    let mut text = "# Written by `gen test --record`. `cargo test` reports these failures and tolerates them.\n".to_owned();
    for (name, test) in reports {
        if let Some(((_, failure), signature)) = test.failure().zip(test.signature()) {
            text += &format!(
                "\n# {}\n{name}: \"{signature}\"\n",
                one_line(&failure.detail)
            );
        } else if unrun.contains(&name.as_str())
            && let Some(signature) = earlier.get(name)
        {
            text += &format!("\n{name}: {signature}\n");
        }
    }
    let failed = whole_file::with_help("generate the crate with its tests first");
    whole_file::write(path, text).map_err(failed)
}

fn overrides_path(arguments: &Arguments) -> Option<PathBuf> {
    let of_crate = project::locked_crate(&arguments.input).map(|folder| folder.join(OVERRIDES));
    arguments
        .overrides
        .clone()
        .or(of_crate.filter(|path| path.exists()))
}

/// `generated` with the owner's overrides, which `merge` applies.
fn overridden<T>(
    arguments: &Arguments,
    analysis: &Analysis,
    generated: T,
    merge: fn(&T, &str) -> Result<T, String>,
) -> Result<T, Problem> {
    let Some(path) = overrides_path(arguments) else {
        return Ok(generated);
    };
    let mut text = overrides_for_mock(&read_overrides(&path)?);
    if analysis.partial.is_some() {
        text = for_types_of(&analysis.model, &text).unwrap_or(text);
    }
    merge(&generated, &text).map_err(|error| Problem {
        sentence: format!("`{}`: {error}", path.display()),
        help: "correct this overrides file; it has the same structure as `tests/cases.yaml` \
                in a generated crate"
            .to_owned(),
    })
}

/// The overrides without the entries of the resources that a partial model lacks. `None` if they have no entries.
fn for_types_of(model: &Provider, text: &str) -> Option<String> {
    let mut overrides: Json = source::from_yaml(text).ok()?;
    let entries = overrides.get_mut("resources")?.as_object_mut()?;
    entries.retain(|name, _| model.resources.contains_key(name));
    Some(overrides.to_string())
}

fn read_overrides(path: &Path) -> Result<String, Problem> {
    yaml_file::read(path, "correct this overrides file").map(|file| file.text)
}

/// The steps that use the file report its errors.
fn warn_of_duplicate_overrides(arguments: &Arguments) {
    if let Some(path) = overrides_path(arguments)
        && path.is_file()
        && let Ok(file) = yaml_file::read(&path, "")
    {
        for duplicate in &file.duplicates {
            report::message("warning", duplicate, arguments.input.format);
        }
    }
}

fn cases(arguments: &Arguments, analysis: &Analysis) -> Result<Cases, Problem> {
    let mut cases = overridden(
        arguments,
        analysis,
        view::cases(&analysis.model),
        Cases::overridden,
    )?;
    let is_named = |name: &str, wanted: &str| name == wanted || analysis.short(name) == wanted;
    for wanted in &arguments.resources {
        if !cases.resources.keys().any(|name| is_named(name, wanted)) {
            let known = cases.resources.keys().map(|name| analysis.short(name));
            return Err(Problem {
                sentence: format!("the provider has no resource `{wanted}`"),
                help: match nearest(known, analysis.short(wanted)) {
                    Some(name) => format!("did you mean `{name}`?"),
                    None => "name one of the resources that `gen coverage` lists".to_owned(),
                },
            });
        }
    }
    if !arguments.resources.is_empty() {
        cases.resources.retain(|name, _| {
            arguments
                .resources
                .iter()
                .any(|wanted| is_named(name, wanted))
        });
    }
    Ok(cases)
}
