//! `gen diff`: what changes for the users of a provider between two generations.

use super::arguments::{Format, InputArguments, formats};
use super::{DIFFERS, DONE, WRONG, input, regenerate, report};
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock, changelog};
use crate::model::Provider;
use crate::source::Sources;
use crate::{provider_schema, replay};
use clap::Args;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
Examples:
  gen diff released/model.yaml terraform-provider-acme
  gen diff terraform-provider-acme --spec openapi.yaml --format markdown
  gen diff schema.json --spec openapi.yaml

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
    /// The earlier `model.yaml`, the folder of its crate, or the output of `terraform providers schema -json`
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
    let successor = |lock: &Lock| match &arguments.new {
        Some(path) => read(path, input, |sources, number, sink| {
            replay::read(sources, number, sink).ok()
        }),
        None => Some(input::understand(input, lock, &mut Vec::new())?.model),
    };
    let old =
        read(
            &arguments.old,
            input,
            |sources, number, sink| match provider_schema::is_schema_file(
                &sources.file(number).tree,
            ) {
                true => Some(Earlier::Schema(Box::new(sources.clone()), number)),
                false => Some(Earlier::Model(
                    replay::read(sources, number, sink).ok()?.into(),
                )),
            },
        )?;
    match old {
        Earlier::Model(old) => {
            let lock = Lock::preview(*old);
            let new = successor(&lock)?;
            Some(evolve::diff(lock.previous()?, &new))
        }
        Earlier::Schema(sources, number) => {
            let new = successor(&input::lock(input))?;
            let old =
                provider_schema::read(&sources.file(number).tree, number, |name| name == new.name);
            let mut sink = Sink::default();
            let old = old.map_err(|error| sink.push(*error));
            report::diagnostics(&sink, &sources, input);
            Some(provider_schema::compare(&old.ok()?, &new))
        }
    }
}

enum Earlier {
    Model(Box<Provider>),
    /// Read later, because the new provider's name selects one of the file's providers.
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

pub(super) fn text(changes: &[Change]) -> String {
    let lines = changes.iter().map(|change| match change.breaking {
        true => {
            let hint = match change.hint.is_empty() {
                true => String::new(),
                false => format!("            Or avoid it in the mapping: {}\n", change.hint),
            };
            format!(
                "breaking    {}\n            For users: {}\n{hint}",
                change.sentence(),
                change.advice
            )
        }
        false => format!("compatible  {}\n", change.sentence()),
    });
    lines.collect::<String>() + &regenerate::tally(changes) + "\n"
}
