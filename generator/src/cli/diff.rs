//! `gen diff`: what changes for the users of a provider between two generations.

use super::arguments::{Format, InputArguments, formats};
use super::{DIFFERS, DONE, WRONG, input, regenerate, report};
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock, changelog};
use crate::model::Provider;
use crate::replay;
use crate::source::Sources;
use clap::Args;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  gen diff released/model.yaml terraform-provider-acme
  gen diff terraform-provider-acme --spec openapi.yaml --format markdown

Exit codes: 0 nothing breaks, 1 the input has errors, 2 usage, 3 there are breaking changes";

#[derive(Debug, Args)]
#[command(
    after_help = EXAMPLES,
    mut_arg("spec", |spec| spec.required_unless_present("new").help("Instead of NEW: what regenerating OLD from this OpenAPI document would give")),
    mut_arg("format", |format| format.value_parser(formats(&["text", "json", "markdown"]))),
    mut_arg("lock", |lock| lock.hide(true).conflicts_with("old")),
    mut_arg("strict", |strict| strict.hide(true).conflicts_with("old")),
)]
pub struct DiffArguments {
    /// The earlier `model.yaml`, or the folder of its crate
    old: PathBuf,

    /// The later `model.yaml`, or the folder of its crate
    #[arg(required_unless_present_any = ["spec", "mapping"], conflicts_with_all = regenerate::OF_DOCUMENTS)]
    new: Option<PathBuf>,

    #[command(flatten)]
    input: InputArguments,
}

/// `gen diff`
pub fn diff(arguments: &DiffArguments) -> u8 {
    let Some(changes) = changes(arguments) else {
        return WRONG;
    };
    let breaking = changes.iter().filter(|change| change.breaking).count();
    report::out(&match arguments.input.format {
        Format::Text | Format::Html => text(&changes),
        Format::Json => format!(
            "{}\n",
            serde_json::json!({ "breaking": breaking, "changes": changes })
        ),
        Format::Markdown => changelog::section(&changes),
    });
    if breaking == 0 { DONE } else { DIFFERS }
}

fn changes(arguments: &DiffArguments) -> Option<Vec<Change>> {
    let input = &arguments.input;
    let lock = Lock::preview(load(&arguments.old, input)?);
    let new = match &arguments.new {
        Some(path) => load(path, input)?,
        None => input::understand(input, &lock, &mut Vec::new())?.model,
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
            format!("{} {}", change.advice, change.hint).trim_end()
        ),
        false => format!("compatible  {}\n", change.sentence()),
    });
    lines.collect::<String>() + &regenerate::tally(changes) + "\n"
}
