//! `gen provider`: writes, compares or prints the crate.

use super::arguments::{Format, ProviderArguments};
use super::crate_lock::CrateLock;
use super::input::{self, Understood};
use super::progress::Progress;
use super::proofs::Stale;
use super::regenerate::{self, Changelog};
use super::review::{Counts, Reviews};
use super::stubs::{self, Stubs};
use super::{DIFFERS, DONE, WRONG, project, report, sdk, watch};
use crate::diagnostic::Sink;
use crate::evolve::{Change, changelog};
use crate::files::{self, Comparison, Destination, FileSet, Problem, Writing};
use crate::mock_resources::Descriptions;
use crate::model::Provider;
use crate::openapi::test_document;
use crate::render::{PageSizes, paths_of_model, render};
use crate::source::Sources;
use crate::view::Sdk;
use std::path::{Path, PathBuf};

pub fn run(arguments: &ProviderArguments, commit: Option<&str>) -> u8 {
    let (mut lock, mut changelog) = (CrateLock::choose(arguments), Changelog::default());
    if !arguments.watch {
        return generate_once(
            arguments,
            commit,
            &mut lock,
            &mut changelog,
            &mut Vec::new(),
        );
    }
    watch::repeat(arguments.input.format, |read| {
        generate_once(arguments, commit, &mut lock, &mut changelog, read);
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
    commit: Option<&str>,
    crate_lock: &mut CrateLock,
    changelog: &mut Changelog,
    read: &mut Vec<PathBuf>,
) -> u8 {
    let lock = crate_lock.lock.clone();
    let (mut document, mut described) = (None, Descriptions::default());
    let mut findings = gen_review::findings::Tally::default();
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
            &mut |api, mapping, model| {
                findings = gen_review::findings::tally(api, mapping, model);
                reviews.compare(api, model);
                described = Descriptions::of(mapping, model);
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
    }) = understood
    else {
        return WRONG;
    };
    if let (Some(origin), Format::Text) = (named, arguments.input.format) {
        report::err(&format!(
            "the provider is called `{}`, after {origin}; `--name` gives another name\n",
            model.name
        ));
    }
    let Some(changes) = regenerate::changes(
        lock,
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
        Err(problem) => return report::problem(&problem, arguments.input.format),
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
    let result = sdk::choose(&arguments.sdk, &folder).and_then(|sdk| {
        if let Some(note) = commit.and_then(|commit| sdk::other_revision(&sdk, commit)) {
            report::message("note", &note, arguments.input.format);
        }
        let stale = Stale::find(&arguments.proofs, &arguments.input, &model, &folder)?;
        if let Some(warning) = sdk::nested_workspace(&sdk, &folder) {
            report::message("warning", &warning, arguments.input.format);
        }
        crate_lock.guard_others(arguments, &model, &folder, &changes)?;
        let news = News {
            changes: &changes,
            findings,
            stale: &stale,
            reviews: reviews.count(&arguments.input, &model, &folder),
        };
        output_crate(arguments, &model, document, news, changelog, &folder, &sdk)
            .map(|code| stale.exit_code(code))
    });
    if result.is_ok() && arguments.input.has_files() {
        project::mention_other_crate(&arguments.input, &model, Some(&folder));
    }
    if !arguments.watch {
        // The process ends; freeing a large model takes time.
        std::mem::forget(model);
    }
    result.unwrap_or_else(|problem| report::problem(&problem, arguments.input.format))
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
    findings: gen_review::findings::Tally,
    stale: &'a Stale,
    reviews: Counts,
}

/// Renders the crate, and prints, compares or writes it.
fn output_crate(
    arguments: &ProviderArguments,
    model: &Provider,
    document: Option<String>,
    News {
        changes,
        findings,
        stale,
        reviews,
    }: News<'_>,
    changelog: &mut Changelog,
    folder: &Path,
    sdk: &Sdk,
) -> Result<u8, Problem> {
    let format = arguments.input.format;
    if arguments.print {
        let mut files = FileSet::default();
        render_all(arguments, folder, model, document, sdk, &mut files)?;
        print(&files, format);
        return Ok(DONE);
    }
    let mut summary = report::summary(
        model,
        if arguments.watch {
            0
        } else {
            report::skipped_limit(arguments.input.verbose)
        },
    );
    if findings.has_questions {
        summary += super::findings::SUMMARY;
    }
    let is_noted = !changes.is_empty() || changelog.was_amended();
    let noted = |old: Option<&str>| changelog.amend(old, changes);
    let progress = Progress::start("rendering the crate");
    if !changes.is_empty() {
        summary += &format!("{}: {}\n", changelog::FILE, regenerate::tally(changes));
    }
    summary += &reviews.text(Format::Text);
    summary += &stale.text(Format::Text);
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
                report::out(&summary);
            }
            Format::Json => report::out(&format!(
                "{}\n",
                reviews.add_to(stale.add_to(serde_json::json!({ "differences": differences })))
            )),
        }
        return Ok(if differences.is_empty() {
            DONE
        } else {
            DIFFERS
        });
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
            report::out(&summary);
            for path in &written.removed {
                report::out(&format!("removed {}\n", crate::report::one_line(path)));
            }
            report::out(&format!(
                "{}: {} written, {} removed, {} unchanged\n",
                folder.display(),
                report::count(written.changed.len(), "file"),
                written.removed.len(),
                written.unchanged
            ));
            if is_first_run {
                report::out(&next_steps(model, folder, &stubs));
            }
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
                "findings": findings.findings,
                "written": written.changed,
                "removed": written.removed,
                "unchanged": written.unchanged,
            });
            report::out(&format!("{}\n", reviews.add_to(stale.add_to(result))));
        }
    }
    Ok(DONE)
}

fn next_steps(model: &Provider, folder: &Path, stubs: &[String]) -> String {
    let folder = report::shell_word(folder);
    let steps = [
        (folder != ".", &*format!("cd {folder}")),
        (!stubs.is_empty(), &*format!("$EDITOR {}  # add your code to each stub", stubs.join(" "))),
        (model.tests, "cargo test                         # test each resource against a mock of the API"),
        (true, "bash scripts/release.sh try        # build the provider, unoptimised, for `terraform init` on this machine"),
        (model.docs, "cat examples/provider/provider.tf  # the start of a configuration"),
    ]
    .map(|(applies, step)| applies.then(|| format!("  {step}\n")));
    format!(
        "\nNext steps:\n{}",
        String::from_iter(steps.into_iter().flatten())
    )
}

/// Renders all files into `destination` and prints warnings. Returns the paths of the stubs that still need code.
fn render_all(
    arguments: &ProviderArguments,
    folder: &Path,
    model: &Provider,
    document: Option<String>,
    sdk: &Sdk,
    destination: &mut impl Destination,
) -> Result<Vec<String>, Problem> {
    if let Some(text) = document {
        destination.put(tfsdk_acceptance::DOCUMENT.to_owned(), text)?;
    }
    let (handwritten, mut sink) = (files::Handwritten::read(folder)?, Sink::default());
    let mut stubs = Stubs::new(destination, &handwritten);
    let warnings = render(
        model,
        sdk,
        &handwritten,
        &mut PageSizes::new(&mut stubs, &mut sink),
    )?;
    let stubs = stubs.unedited();
    report::diagnostics(&sink, &Sources::default(), &arguments.input);
    if *sdk == Sdk::vendored() {
        crate::vendor::write(model, destination)?;
    }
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
                .collect();
            report::out(&format!("{}\n", serde_json::json!({ "files": files })));
        }
    }
}
