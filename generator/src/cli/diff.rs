//! `gen diff`: what changes for the users of a provider between two generations.

use super::arguments::{Format, InputArguments};
use super::{DIFFERS, DONE, WRONG, regenerate, report, run};
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock, changelog};
use crate::model::Provider;
use crate::replay;
use crate::source::Sources;
use clap::{Args, ValueEnum};
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  gen diff released/model.yaml terraform-provider-acme
  gen diff terraform-provider-acme --spec openapi.yaml --format markdown

Exit codes: 0 nothing breaks, 1 the input has errors, 2 usage, 3 there are breaking changes";

#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct DiffArguments {
    /// The earlier `model.yaml`, or the folder of its crate
    old: PathBuf,

    /// The later `model.yaml`, or the folder of its crate
    #[arg(required_unless_present = "spec", conflicts_with_all = regenerate::OF_DOCUMENTS)]
    new: Option<PathBuf>,

    /// Instead of NEW: what regenerating OLD from this OpenAPI document would give
    #[arg(long, value_name = "FILE")]
    spec: Vec<PathBuf>,

    /// An OpenAPI Overlay to apply first; several are applied in their order
    #[arg(long, value_name = "FILE")]
    overlay: Vec<PathBuf>,

    /// The mapping; without it, `mapping.yaml` or `<stem>.mapping.yaml` beside the document
    #[arg(long, value_name = "FILE")]
    mapping: Option<PathBuf>,

    /// The provider's name [default: the mapping's, or that of OLD]
    #[arg(long)]
    name: Option<String>,

    /// The folder that `$ref` must not leave [default: the document's folder]
    #[arg(long, value_name = "FOLDER")]
    ref_root: Option<PathBuf>,

    /// Fetch documents and `$ref`s that are `https` addresses [default: nothing is fetched]
    #[arg(long)]
    allow_remote: bool,

    /// Print all messages about the input
    #[arg(long, short)]
    verbose: bool,

    /// How to print the changes; `markdown` is a section for a changelog
    #[arg(long, value_enum, default_value_t = Output::Text)]
    format: Output,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Output {
    Text,
    Json,
    Markdown,
}

/// `gen diff`
pub fn diff(arguments: &DiffArguments) -> u8 {
    let Some(changes) = changes(arguments) else {
        return WRONG;
    };
    let breaking = changes.iter().filter(|change| change.breaking).count();
    report::out(&match arguments.format {
        Output::Text => text(&changes),
        Output::Json => format!(
            "{}\n",
            serde_json::json!({ "breaking": breaking, "changes": changes })
        ),
        Output::Markdown => changelog::section(&changes),
    });
    if breaking == 0 { DONE } else { DIFFERS }
}

fn changes(arguments: &DiffArguments) -> Option<Vec<Change>> {
    let input = InputArguments {
        spec: arguments.spec.clone(),
        overlay: arguments.overlay.clone(),
        mapping: arguments.mapping.clone(),
        name: arguments.name.clone(),
        ref_root: arguments.ref_root.clone(),
        allow_remote: arguments.allow_remote,
        strict: false,
        verbose: arguments.verbose,
        format: if arguments.format == Output::Json {
            Format::Json
        } else {
            Format::Text
        },
    };
    let lock = Lock::preview(load(&arguments.old, &input)?);
    let new = match &arguments.new {
        Some(path) => load(path, &input)?,
        None => run::read_locked(&input, &lock)?.model,
    };
    Some(evolve::diff(lock.previous()?, &new))
}

fn load(path: &Path, input: &InputArguments) -> Option<Provider> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let number = regenerate::open(path, &sources, &mut sink);
    let model = number.and_then(|number| replay::read(&sources, number, &mut sink).ok());
    report::diagnostics(&sink, &sources, input);
    model
}

fn text(changes: &[Change]) -> String {
    let lines = changes.iter().map(|change| match change.breaking {
        true => format!(
            "breaking    {}\n            {}\n",
            change.sentence(),
            change.advice
        ),
        false => format!("compatible  {}\n", change.sentence()),
    });
    lines.collect::<String>() + &regenerate::tally(changes) + "\n"
}
