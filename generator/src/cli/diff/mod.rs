//! `gen diff`: reports what changes for a provider's users between two models, or between another provider and a model.
//!
//! This file finds the two sides, and `print` has the text and the Markdown.

mod print;

pub(super) use print::text;

use super::arguments::{Format, InputArguments, OF_DOCUMENTS, formats};
use super::beside::OldProvider;
use super::hand_written::{self, Earlier};
use super::proofs::{ProofArguments, Stale};
use super::released::{self, Released};
use super::review::Reviews;
use super::{DIFFERS, DONE, USAGE, WRONG, input, package, project, regenerate, report};
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::provider_schema::Remaining;
use crate::source::{self, Sources};
use crate::{draft, provider_schema, replay};
use clap::Args;
use print::{markdown, release_summary};
use semver::Version;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  gen diff
  gen diff --spec new.yaml                 # what a new document would change
  gen diff --released --format markdown    # since the last release, for a pull request
  gen diff released/model.yaml terraform-provider-acme
  gen diff schema.json
  gen diff --beside ./terraform-provider-acme_v2.7.0

Exit codes: 0 nothing breaks, 1 the input has errors, 2 usage, 3 there are breaking changes, or stale proofs with --deny-stale";

#[derive(Debug, Args)]
#[command(
    after_help = EXAMPLES,
    mut_arg("spec", |spec| spec.help("Instead of NEW: what regenerating OLD from this OpenAPI document would give; in a project, with its mapping and overlays")),
    mut_arg("format", |format| format.value_parser(formats(&["text", "json", "markdown"]))),
    mut_arg("lock", |lock| lock.help("Another way to name OLD")),
    mut_arg("no_lock", |flag| flag.help("Compare OLD with what `gen provider --no-lock` would give").conflicts_with("new")),
    mut_arg("strict", |strict| strict.hide(true).conflicts_with("old")),
)]
pub struct DiffArguments {
    /// The earlier `model.yaml`, the folder of its crate, the lock file of `gen install`, or the output of `terraform providers schema -json` [default: the provider of `beside`, or else the project's lock]
    old: Option<PathBuf>,

    /// The later `model.yaml`, or the folder of its crate
    #[arg(conflicts_with_all = OF_DOCUMENTS)]
    new: Option<PathBuf>,

    /// Instead of OLD: the last release of `gen package`, or this VERSION in the project's dist
    #[arg(long, value_name = "VERSION", num_args = 0..=1, value_parser = package::version, conflicts_with_all = ["old", "new"])]
    released: Option<Option<Version>>,

    #[command(flatten)]
    input: InputArguments,

    #[command(flatten)]
    proofs: ProofArguments,
}

/// Without NEW, the project gives the new side, and without OLD or an old provider the lock is the old one.
pub(super) fn complete(arguments: &mut DiffArguments) -> Result<(), u8> {
    if let (Some(old), Some(lock)) = (&arguments.old, &arguments.input.lock) {
        return Err(two_old_sides(old, lock, arguments.input.format));
    }
    if arguments.new.is_some() {
        return Ok(());
    }
    let provider = arguments.old.as_deref().and_then(provider_name);
    project::complete_for_comparison(&mut arguments.input, provider.as_deref())?;
    let input = &arguments.input;
    if arguments.old.is_some() || arguments.released.is_some() || input.beside.is_some() {
        return Ok(());
    }
    let mapping = project::mapping(input).map(|path| project::Outline::of(&path));
    if !mapping
        .as_ref()
        .is_none_or(project::Outline::lacks_old_provider)
    {
        return Ok(());
    }
    if input.lock.is_some() {
        arguments.old = arguments.input.lock.take();
    } else if let Some(lock) =
        project::Locks::of(input).before_run(input, &mapping.unwrap_or_default())
    {
        project::announce_file("lock", &lock, input);
        arguments.old = Some(lock);
    }
    Ok(())
}

/// The name in a model file or a crate. A stream can be read only once.
fn provider_name(old: &Path) -> Option<String> {
    let files = [old.join("model.yaml"), old.to_owned()];
    let file = files.iter().find(|file| file.is_file())?;
    source::top_level_value(file, "name")
}

fn two_old_sides(old: &Path, lock: &Path, format: Format) -> u8 {
    let (old, lock) = (report::shell_word(old), report::shell_word(lock));
    let problem = Problem {
        sentence: format!(
            "the earlier provider is named twice: as `{old}`, and as `--lock {lock}`"
        ),
        help: format!(
            "`gen diff {lock}` compares that lock with the document and the mapping; `gen diff OLD NEW` compares two generated providers"
        ),
    };
    report::problem(&problem, format);
    USAGE
}

/// Prints the changes in the requested format, then the types that an old provider still serves, if one runs beside the
/// new provider (`--beside`). Returns the exit code.
pub fn diff(arguments: &DiffArguments) -> u8 {
    let input = &arguments.input;
    let mut reviews = Reviews::open(input, arguments.new.as_deref().unwrap_or(Path::new("")));
    let Comparison {
        mut changes,
        earlier,
        new,
        release,
    } = match changes(arguments, &mut reviews) {
        Ok(found) => found,
        Err(code) => return code,
    };
    let remaining = match &new.old {
        Some(old) if let Some((analysis, ..)) = input::analyse_beside(input) => {
            let resembling = draft::resembling(&old.schema, &analysis);
            Some(provider_schema::remaining(
                &old.schema,
                &new.model,
                &analysis.model,
                &resembling,
            ))
        }
        Some(_) => return WRONG,
        None => None,
    };
    let folder = crate_folder(arguments, &new.model);
    let stale = match Stale::find(&arguments.proofs, input, &new.model, &folder) {
        Ok(stale) => stale,
        Err(problem) => return report::problem(&problem, input.format),
    };
    let not_compared = earlier.map_or_else(Vec::new, |earlier| {
        hand_written::compare(earlier, (&new.model, &folder), &mut changes, input.format)
    });
    let reviews = reviews.count(input, &new.model, &folder);
    let summary = release_summary(input, release.as_ref(), &changes, &new.model);
    let breaking = changes.iter().filter(|change| change.breaking).count();
    report::out(&match input.format {
        Format::Text | Format::Html => {
            text(&changes)
                + &summary
                + &remaining.map_or_else(String::new, |all| remaining_text(&all, "  "))
        }
        Format::Json => {
            let mut result = serde_json::json!({ "breaking": breaking, "changes": changes });
            if let Some(release) = &release {
                result["released"] = release.version.to_string().into();
            }
            if let Some(remaining) = remaining {
                result["remaining"] = serde_json::json!(remaining);
            }
            if !not_compared.is_empty() {
                result["not_compared"] = serde_json::json!(not_compared);
            }
            if reviews.has_record {
                result = reviews.add_to(result);
            }
            format!("{}\n", stale.add_to(result))
        }
        Format::Markdown => {
            markdown(&changes, release.as_ref(), &summary)
                + &remaining.map_or_else(String::new, |all| remaining_text(&all, "- "))
        }
    });
    if input.format != Format::Json {
        report::out(&hand_written::text(&not_compared, input.format));
        if reviews.has_record {
            report::out(&reviews.text(input.format));
        }
        report::out(&stale.text(input.format));
    }
    stale.exit_code(if breaking == 0 { DONE } else { DIFFERS })
}

/// The crate that has the new side's hooks.
fn crate_folder(arguments: &DiffArguments, model: &Provider) -> PathBuf {
    let side = arguments.new.as_ref().or(arguments.old.as_ref());
    match side {
        Some(path) if path.is_dir() => path.clone(),
        Some(path) if path.with_file_name("Cargo.toml").exists() => path.with_file_name(""),
        _ => project::crate_folder(&arguments.input, model),
    }
}

/// The new side of the comparison: its model, and the old provider of `--beside`, if any.
struct NewSide {
    model: Provider,
    old: Option<OldProvider>,
}

struct Comparison {
    changes: Vec<Change>,
    earlier: Option<Earlier>,
    new: NewSide,
    /// The old side, under `--released`.
    release: Option<Released>,
}

impl Comparison {
    /// `previous` is the model at `path`.
    fn of_models(previous: &Provider, path: &Path, new: NewSide) -> Self {
        let old = new.old.iter();
        let moves = old.flat_map(|old| old.breaking_moves(Some(previous), &new.model));
        Self {
            changes: moves.chain(evolve::diff(previous, &new.model)).collect(),
            earlier: Some(Earlier::of(previous, path)),
            new,
            release: None,
        }
    }
}

/// Loads both sides and compares them. Without OLD, the `--beside` provider is the old side. Fails with an exit code.
fn changes(arguments: &DiffArguments, reviews: &mut Reviews) -> Result<Comparison, u8> {
    let input = &arguments.input;
    let old_side = arguments
        .old
        .as_ref()
        .map(|path| load_old(path, input).ok_or(WRONG));
    match old_side.transpose()? {
        Some(OldSide::Model(old)) => {
            let lock = Lock::preview(*old);
            let kept = match &arguments.old {
                Some(path) if input.no_lock => project::lock_at(path).ignored(),
                _ => lock.clone(),
            };
            let new = load_new(arguments, &kept, reviews).ok_or(WRONG)?;
            let (previous, path) = lock.previous().zip(arguments.old.as_ref()).ok_or(WRONG)?;
            Ok(Comparison::of_models(previous, path, new))
        }
        Some(OldSide::Schema(sources, number)) => {
            let new =
                load_new(arguments, &project::lock_without_state(input), reviews).ok_or(WRONG)?;
            if arguments.new.is_none() {
                project::mention_other_provider(input, &new.model);
            }
            let old = provider_schema::read(&sources.file(number).tree, number, |name| {
                name == new.model.name
            });
            let mut sink = Sink::default();
            let old = old.map_err(|error| sink.push(*error));
            report::diagnostics(&sink, &sources, input);
            let old = old.map_err(|()| WRONG)?;
            let earlier = Earlier::Schema(old.clone().into());
            let changes = match &new.old {
                Some(beside) => provider_schema::compare_beside(old, &beside.schema, &new.model),
                None => provider_schema::compare(&old, &new.model),
            };
            Ok(Comparison {
                changes,
                earlier: Some(earlier),
                new,
                release: None,
            })
        }
        None => {
            let new =
                load_new(arguments, &project::lock_without_state(input), reviews).ok_or(WRONG)?;
            match &arguments.released {
                Some(version) => compare_with_release(input, version.as_ref(), new)
                    .map_err(|problem| report::problem(&problem, input.format)),
                None => compare_with_found(input, new),
            }
        }
    }
}

fn compare_with_release(
    input: &InputArguments,
    version: Option<&Version>,
    new: NewSide,
) -> Result<Comparison, Problem> {
    let last = released::last(input, &new.model)?;
    let release = match (last, version) {
        (Some(last), None) => last,
        (Some(last), Some(version)) if last.version == *version => last,
        (_, Some(version)) => package::read_packaged(project::root(input), version)?,
        (None, None) => {
            return Err(Problem {
                sentence: "the project has no record of a release".to_owned(),
                help: "`gen package` writes one. For a crate, pass the `model.yaml` of its last tag as OLD".to_owned(),
            });
        }
    };
    let mut comparison = Comparison::of_models(&release.model, &release.path, new);
    comparison.release = Some(release);
    Ok(comparison)
}

/// Compares with the old provider of `--beside`, or else with the lock that the provider's inferred name leads to.
fn compare_with_found(input: &InputArguments, new: NewSide) -> Result<Comparison, u8> {
    let found = project::Locks::of(input).only_newest(&new.model.registry, &new.model.name);
    if let (None, Some(path)) = (&new.old, found) {
        let Some(OldSide::Model(previous)) = load_old(&path, input) else {
            return Err(WRONG);
        };
        return Ok(Comparison::of_models(&previous, &path, new));
    }
    project::mention_other_provider(input, &new.model);
    let old = new.old.as_ref().ok_or_else(|| nothing_to_compare(input))?;
    Ok(Comparison {
        changes: old.changes(&new.model),
        earlier: None,
        new,
        release: None,
    })
}

fn nothing_to_compare(input: &InputArguments) -> u8 {
    let problem = Problem {
        sentence: "there is nothing to compare with".to_owned(),
        help:
            "pass OLD, such as the folder of the released crate or the lock file of `gen install`, or an old provider with `--beside`"
                .to_owned(),
    };
    report::problem(&problem, input.format);
    USAGE
}

fn load_old(path: &Path, input: &InputArguments) -> Option<OldSide> {
    read(
        path,
        input,
        |sources, number, sink| match provider_schema::is_schema_file(&sources.file(number).tree) {
            true => Some(OldSide::Schema(Box::new(sources.clone()), number)),
            false => Some(OldSide::Model(
                replay::read(sources, number, sink).ok()?.into(),
            )),
        },
    )
}

/// Reads the model file NEW, or else builds the model from the OpenAPI document as regenerating with `lock` would.
fn load_new(arguments: &DiffArguments, lock: &Lock, reviews: &mut Reviews) -> Option<NewSide> {
    let input = &arguments.input;
    let Some(path) = &arguments.new else {
        let compare = &mut |api: &_, _: &_, (model, _): (&_, &_)| reviews.compare(api, model);
        let input::Understood { model, old, .. } =
            input::understand_comparing(input, lock, compare)?;
        return Some(NewSide { model, old });
    };
    let model = read(path, input, |sources, number, sink| {
        replay::read(sources, number, sink).ok()
    })?;
    Some(NewSide { model, old: None })
}

/// Lists the types that the old provider of `--beside` still serves, each after a `bullet`.
fn remaining_text(remaining: &[Remaining], bullet: &str) -> String {
    if remaining.is_empty() {
        return "\nNo type is still the old provider's.\n".to_owned();
    }
    let (matched, others) =
        remaining.split_at(remaining.partition_point(|one| one.differences.is_some()));
    let mut text = "\nStill the old provider's, the nearest to a match first:\n\n".to_owned();
    for Remaining {
        kind,
        name,
        counterpart,
        differences,
    } in matched
    {
        let distance = report::count(differences.unwrap_or_default(), "breaking difference");
        let other = counterpart.iter().filter(|other| *other != name);
        let other = String::from_iter(
            other.map(|other| format!(" from `{other}`, which has another name")),
        );
        text += &format!("{bullet}{kind} `{name}`: {distance}{other}\n");
    }
    for same in others.chunk_by(|one, other| one.kind == other.kind) {
        let names = Vec::from_iter(same.iter().map(|one| one.name.as_str())).join("`, `");
        let number = report::count(same.len(), same[0].kind);
        text += &format!("{bullet}{number} without a likely match: `{names}`\n");
    }
    text
}

enum OldSide {
    Model(Box<Provider>),
    /// The output of `terraform providers schema -json`. Read later: the new provider's name selects one of its
    /// providers.
    Schema(Box<Sources>, usize),
}

/// Opens a file, or the model in a crate's folder, and prints the diagnostics.
fn read<T>(
    path: &Path,
    input: &InputArguments,
    read: impl FnOnce(&Sources, usize, &mut Sink) -> Option<T>,
) -> Option<T> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let number = regenerate::open(path, &sources, &mut sink);
    let content = number.and_then(|number| read(&sources, number, &mut sink));
    report::diagnostics(&sink, &sources, input);
    content
}
