//! `gen provider`: writes, compares or prints the crate.

use super::arguments::{Format, ProviderArguments};
use super::crate_lock::CrateLock;
use super::input::{self, Named, Understood};
use super::overview::{self, Overview, Settled, Warnings};
use super::progress::Progress;
use super::proofs::Stale;
use super::regenerate::{self, Changelog};
use super::review::{Counts, Reviews};
use super::stubs::{self, Stubs};
use super::{DIFFERS, DONE, WRONG, project, released, report, sdk, watch};
use crate::diagnostic::Sink;
use crate::evolve::{Change, changelog};
use crate::files::{self, Comparison, Destination, FileSet, Problem, Writing, Written};
use crate::mock_resources::Descriptions;
use crate::model::Provider;
use crate::openapi::test_document;
use crate::render::{PageSizes, paths_of_model, render};
use crate::report::one_line;
use crate::source::Sources;
use crate::view::Sdk;
use gen_review::findings::Entry;
use std::path::{Path, PathBuf};
use tfsdk_conventions::collections::IntoMap;

pub fn run(arguments: &ProviderArguments, origin: sdk::Origin<'_>) -> u8 {
    let (mut lock, mut changelog) = (CrateLock::choose(arguments), Changelog::default());
    if !arguments.watch {
        return generate_once(
            arguments,
            origin,
            &mut lock,
            &mut changelog,
            &mut Vec::new(),
        );
    }
    watch::repeat(arguments.input.format, |read| {
        generate_once(arguments, origin, &mut lock, &mut changelog, read);
        // Each run writes the lock in its crate.
        let is_lock = |path: &PathBuf| {
            path.ends_with("model.yaml") && path.with_file_name("Cargo.toml").exists()
        };
        read.retain(|path| !is_lock(path));
    })
}

/// Builds the model, reports breaking changes against the lock, and outputs the crate. Adds the paths to watch to `read`.
fn generate_once(
    arguments: &ProviderArguments,
    origin: sdk::Origin<'_>,
    crate_lock: &mut CrateLock,
    changelog: &mut Changelog,
    read: &mut Vec<PathBuf>,
) -> u8 {
    let lock = crate_lock.lock.clone();
    let (mut document, mut described) = (None, Descriptions::default());
    let (mut findings, mut questions, mut settled) = (0, Vec::new(), Settled::default());
    let mut reviews = Reviews::open(
        &arguments.input,
        arguments.out.as_deref().unwrap_or(Path::new("")),
    );
    let understood = match &arguments.model {
        Some(path) => regenerate::replayed(path, &arguments.input, &lock),
        None => input::understand_reviewed(
            &arguments.input,
            &lock,
            read,
            |api, mapping| {
                document = mapping
                    .generate
                    .tests
                    .then(|| test_document(api, files::MARKER));
            },
            &mut |api, mapping, (model, warned)| {
                questions = gen_review::findings::open(api, mapping, model, warned);
                if arguments.input.format == Format::Json {
                    findings = gen_review::findings::tally(api, mapping, model).findings;
                }
                reviews.compare(api, model);
                settled = Settled::new(mapping, reviews.accepted(model));
                described = Descriptions::for_tests(mapping, model, &questions);
                questions.retain(|question| !question.is_warned);
            },
        ),
    };
    if let Err(problem) = crate_lock.announce(&arguments.input) {
        // The next run of `--watch` must read the restored file.
        *crate_lock = CrateLock::choose(arguments);
        return report::problem(&problem, arguments.input.format);
    }
    let Some(Understood {
        mut model,
        complete,
        named,
        old,
        mut warnings,
    }) = understood
    else {
        return WRONG;
    };
    // The name and the warnings belong to the overview, which only a run that writes the crate prints.
    if arguments.print || arguments.check || arguments.watch {
        warnings.print();
        if let (Some(Named { origin, .. }), Format::Text) = (&named, arguments.input.format) {
            report::err(&format!(
                "the provider is called `{}`, after {origin}; `--name` gives another name\n",
                model.name
            ));
        }
    }
    let Some(changes) = regenerate::changes(
        crate_lock.baseline(&model),
        &model,
        old.as_ref(),
        &arguments.input,
        "release a major version",
    ) else {
        return WRONG;
    };
    if report::enforce_strict(&arguments.input, complete, DONE) != DONE {
        report::err(&report::summary(&model, usize::MAX));
        return WRONG;
    }
    let folder = match output_folder(arguments, &model) {
        Ok(folder) => folder,
        Err(problem) => return fail(&problem, &mut warnings, arguments),
    };
    if old.is_some() {
        super::beside::relative_to(&mut model, &folder);
    }
    read.push(folder.join(files::HANDWRITTEN));
    document =
        document.map(|text| described.add_to_text(crate::mock_moves::add_to_text(text, &model)));
    if let (Some(path), true) = (&arguments.model, model.tests) {
        document = regenerate::test_document(path, &folder);
    }
    let result = sdk::choose(&arguments.sdk, &folder, origin).and_then(|sdk| {
        for (level, message) in &sdk.messages {
            report::message(level, message, arguments.input.format);
        }
        let stale = Stale::find(&arguments.proofs, &arguments.input, &model, &folder)?;
        if let Some(warning) = sdk::nested_workspace(&sdk.sdk, &folder) {
            report::message("warning", &warning, arguments.input.format);
        }
        crate_lock.guard_others(arguments, &model, &folder, &changes)?;
        let news = News {
            changes: &changes,
            findings,
            questions: &questions,
            settled: &settled,
            named: named.as_ref(),
            stale: &stale,
            reviews: reviews.count(&arguments.input, &model, &folder),
        };
        output_crate(arguments, &model, document, news, changelog, &folder, &sdk)
            .map(|(code, next)| (stale.exit_code(code), next))
    });
    if result.is_ok() && arguments.input.has_files() {
        report_on_locks(arguments, crate_lock, &model, &folder);
    }
    if !arguments.watch {
        // The process ends; freeing a large model takes time.
        std::mem::forget(model);
    }
    let (code, next) =
        result.unwrap_or_else(|problem| (fail(&problem, &mut warnings, arguments), None));
    warnings.print_below();
    overview::print_next(next);
    code
}

fn report_on_locks(
    arguments: &ProviderArguments,
    lock: &CrateLock,
    model: &Provider,
    folder: &Path,
) {
    let input = &arguments.input;
    if !arguments.print && !arguments.check {
        lock.note_written(input, folder);
    }
    project::mention_other_crate(input, model, Some(folder));
    project::mention_unequal_copies(input);
}

/// An error is the last thing that a run prints.
fn fail(problem: &Problem, warnings: &mut Warnings, arguments: &ProviderArguments) -> u8 {
    warnings.print();
    report::problem(problem, arguments.input.format)
}

fn output_folder(arguments: &ProviderArguments, model: &Provider) -> Result<PathBuf, Problem> {
    if let Some(folder) = &arguments.out {
        return Ok(folder.clone());
    }
    let crates = project::Crates::of(&arguments.input);
    if arguments.input.project.is_some() {
        crates.ensure_unambiguous(&model.name)?;
        project::mention_other_name(&arguments.input, model);
    }
    Ok(crates.default_folder(&model.name))
}

/// What a run reports beside the crate.
#[derive(Clone, Copy)]
struct News<'a> {
    changes: &'a [Change],
    /// How many findings the audit has, for JSON.
    findings: usize,
    questions: &'a [Entry],
    settled: &'a Settled,
    /// What the provider's name was derived from.
    named: Option<&'a Named>,
    stale: &'a Stale,
    reviews: Counts,
}

/// Renders the crate, and prints, compares or writes it. Returns the exit code, and the next command for a new crate.
fn output_crate(
    arguments: &ProviderArguments,
    model: &Provider,
    document: Option<String>,
    news: News<'_>,
    changelog: &mut Changelog,
    folder: &Path,
    sdk: &sdk::Choice,
) -> Result<(u8, Option<String>), Problem> {
    let (format, changes) = (arguments.input.format, news.changes);
    let (stale, reviews) = (news.stale, news.reviews);
    if arguments.print {
        let mut files = FileSet::default();
        render_all(arguments, folder, model, document, sdk, &mut files)?;
        print(&files, format);
        return Ok((DONE, None));
    }
    let mut unreleased = None;
    if !changes.is_empty() {
        unreleased = released::unreleased(&arguments.input, model, folder);
    }
    let to_note = unreleased.as_deref().unwrap_or(changes);
    let is_noted = !to_note.is_empty() || changelog.was_amended();
    let noted = |old: Option<&str>| changelog.amend(old, to_note);
    let progress = Progress::start("rendering the crate");
    if arguments.check {
        let mut comparison = Comparison::new(folder)?.or_recorded(paths_of_model)?;
        render_all(arguments, folder, model, document, sdk, &mut comparison)?;
        if is_noted {
            comparison.amend(changelog::FILE, noted)?;
        }
        let differences = comparison.finish()?;
        drop(progress);
        match format {
            Format::Text | Format::Markdown | Format::Html => {
                report::out(&files::summary(&differences));
                let limit = report::skipped_limit(arguments.input.verbose);
                report::out(&report::summary(model, limit));
                report::out(&news.status());
            }
            Format::Json => report::out(&format!(
                "{}\n",
                reviews.add_to(stale.add_to(serde_json::json!({ "differences": differences })))
            )),
        }
        return Ok((
            if differences.is_empty() {
                DONE
            } else {
                DIFFERS
            },
            None,
        ));
    }
    let is_first_run = !folder.join("Cargo.toml").exists();
    let mut writing = Writing::new(folder)?.or_recorded(paths_of_model)?;
    let stubs = render_all(arguments, folder, model, document, sdk, &mut writing)?;
    if is_noted {
        writing.amend(changelog::FILE, noted)?;
    }
    let written = writing.finish()?;
    drop(progress);

    match format {
        Format::Text | Format::Markdown | Format::Html => {
            print_written(arguments, model, news, folder, &written, is_first_run);
        }
        Format::Json => {
            let result = serde_json::json!({
                "folder": folder.display().to_string(),
                "resources": model.resources.keys().collect::<Vec<_>>(),
                "data_sources": model.data_sources.keys().collect::<Vec<_>>(),
                "actions": model.actions.keys().collect::<Vec<_>>(),
                "ephemeral_resources": model.ephemeral.keys().collect::<Vec<_>>(),
                "custom": model.custom,
                "skipped": model.skipped,
                "changes": changes,
                "findings": news.findings,
                "written": written.changed,
                "removed": written.removed,
                "unchanged": written.unchanged,
            });
            report::out(&format!("{}\n", reviews.add_to(stale.add_to(result))));
        }
    }
    let has_next = is_first_run && format != Format::Json && !arguments.watch;
    let next = || next_command(arguments, model, folder, &stubs, reviews);
    Ok((DONE, has_next.then(next)))
}

impl News<'_> {
    /// The lines about the changelog, the review and the live test.
    fn status(self) -> String {
        let mut text = String::new();
        if !self.changes.is_empty() {
            let tally = regenerate::tally(self.changes);
            text += &format!("{}: {tally}\n", changelog::FILE);
        }
        text + &self.reviews.text(Format::Text) + &self.stale.text(Format::Text)
    }
}

fn print_written(
    arguments: &ProviderArguments,
    model: &Provider,
    news: News<'_>,
    folder: &Path,
    written: &Written,
    is_first_run: bool,
) {
    let removed = written.removed.iter();
    let mut status = String::from_iter(removed.map(|path| format!("removed {}\n", one_line(path))));
    status += &format!("{}\n", file_counts(written));
    // The decisions of a new crate lead to the review.
    if !is_first_run || news.reviews.has_record {
        status += &news.status();
    }
    if arguments.watch {
        return report::out(&(report::summary(model, 0) + &status));
    }
    if is_first_run && arguments.input.has_files() && !model.resources.is_empty() {
        let options = overview::options(&arguments.input);
        status += &format!("`gen test{options}` runs the provider on a mock, without a compiler\n");
    }
    let overview = Overview {
        headline: format!("Generated provider {} in {}", model.name, folder.display()),
        model,
        named: news.named,
        questions: news.questions,
        settled: news.settled,
        is_reviewed: news.reviews.is_reviewed(),
        status,
        options: overview::options(&arguments.input),
        is_verbose: arguments.input.verbose,
    };
    report::out(&overview.text());
}

/// `21 files written, 0 removed, 0 unchanged; 876 files of the SDK written to sdk/`
fn file_counts(written: &Written) -> String {
    let is_of_sdk = |path: &&String| Path::new(path).starts_with(Sdk::VENDORED);
    let of_sdk = written.changed.iter().filter(is_of_sdk).count();
    let mut text = format!(
        "{} written, {} removed, {} unchanged",
        report::count(written.changed.len() - of_sdk, "file"),
        written.removed.len(),
        written.unchanged
    );
    if of_sdk > 0 {
        text += &format!(
            "; {} of the SDK written to {}/",
            report::count(of_sdk, "file"),
            Sdk::VENDORED
        );
    }
    text
}

/// The next step for a new crate. It needs no compiler, unless the crate is all that there is.
fn next_command(
    arguments: &ProviderArguments,
    model: &Provider,
    folder: &Path,
    stubs: &[String],
    reviews: Counts,
) -> String {
    if !stubs.is_empty() {
        let paths = stubs
            .iter()
            .map(|stub| report::shell_word(&folder.join(stub)));
        return format!("$EDITOR {}", Vec::from_iter(paths).join(" "));
    }
    if !arguments.input.has_files() {
        return format!("cd {} && cargo test", report::shell_word(folder));
    }
    let options = overview::options(&arguments.input);
    if model.resources.is_empty() || reviews.is_reviewed() && reviews.is_proven() {
        format!("gen install{options}")
    } else if reviews.is_reviewed() {
        "gen guide live".to_owned()
    } else {
        format!("gen review{options}")
    }
}

/// Renders all files into `destination` and prints warnings. Returns the paths of the stubs that still need code.
fn render_all(
    arguments: &ProviderArguments,
    folder: &Path,
    model: &Provider,
    document: Option<String>,
    sdk: &sdk::Choice,
    destination: &mut impl Destination,
) -> Result<Vec<String>, Problem> {
    if let Some(text) = document {
        destination.put(tfsdk_acceptance::DOCUMENT.to_owned(), text)?;
    }
    let (handwritten, mut sink) = (files::Handwritten::read(folder)?, Sink::default());
    let mut stubs = Stubs::new(destination, &handwritten);
    let warnings = render(
        model,
        &sdk.sdk,
        &handwritten,
        &mut PageSizes::new(&mut stubs, &mut sink),
    )?;
    let stubs = stubs.unedited();
    report::diagnostics(&sink, &Sources::default(), &arguments.input);
    sdk.write(model, destination)?;
    if let Some(note) = stubs::note(folder, &stubs).filter(|_| !arguments.print && !arguments.check)
    {
        report::message("note", &note, arguments.input.format);
    }
    for warning in &warnings {
        report::message("warning", warning, arguments.input.format);
    }
    if arguments.input.strict && !warnings.is_empty() {
        return Err(Problem {
            sentence: "with `--strict`, warnings about hand-written files are errors".to_owned(),
            help: "correct the files that the warnings name, or run without `--strict`; nothing \
                was written"
                .to_owned(),
        });
    }
    if arguments.input.strict && !sink.diagnostics().is_empty() {
        return Err(Problem {
            sentence: "with `--strict`, a page that is too large is an error".to_owned(),
            help: "shorten the page that warning G500 names, or run without `--strict`; nothing \
                was written"
                .to_owned(),
        });
    }
    Ok(stubs)
}

fn print(files: &FileSet, format: Format) {
    match format {
        Format::Text | Format::Markdown | Format::Html => {
            for (path, text) in files.iter() {
                report::out(&format!("==> {path} <==\n{text}\n"));
            }
        }
        Format::Json => {
            let files: serde_json::Map<_, _> = files
                .iter()
                .map(|(path, text)| (path.to_owned(), text.into()))
                .into_map();
            report::out(&format!("{}\n", serde_json::json!({ "files": files })));
        }
    }
}
