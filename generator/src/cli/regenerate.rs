//! Handles the `model.yaml` files that `gen provider` reads: the one of `--model`, and the *lock*, the crate's previous
//! model, against which it reports breaking changes.

use super::arguments::InputArguments;
use super::beside::OldProvider;
use super::input::Understood;
use super::overview::Warnings;
use super::report;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::evolve::{self, AFRESH, Change, Lock};
use crate::model::Provider;
use crate::replay;
use crate::source::Sources;
use std::path::Path;

/// Opens a model file, or the one in a crate's folder.
pub fn open(path: &Path, sources: &Sources, sink: &mut Sink) -> Option<usize> {
    let file = if path.is_dir() {
        path.join("model.yaml")
    } else {
        path.to_owned()
    };
    sources.read(&file).map_err(|fault| sink.push(*fault)).ok()
}

/// The model of `--model`, exactly as it is written. The lock is opened only for comparison.
pub fn replayed(path: &Path, input: &InputArguments, lock: &Lock) -> Option<Understood> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let number = open(path, &sources, &mut sink);
    let model = number.and_then(|number| replay::checked(&sources, number, &mut sink).ok());
    if let Some(model) = &model {
        lock.open(&model.name, &sources, &mut sink);
    }
    report::diagnostics(&sink, &sources, input);
    let model = model.filter(|_| !sink.has_errors())?;
    let complete = report::is_complete(&sink, &model);
    Some(Understood {
        model,
        complete,
        named: None,
        old: None,
        warnings: Warnings::default(),
    })
}

/// The OpenAPI document for the generated tests under `--model`: the copy in the model's crate, or else in `out`.
pub fn test_document(model: &Path, out: &Path) -> Option<String> {
    let model_crate = if model.is_dir() {
        model
    } else {
        model.parent()?
    };
    [model_crate, out]
        .into_iter()
        .filter_map(|folder| std::fs::read_to_string(folder.join(tfsdk_acceptance::DOCUMENT)).ok())
        .find(|text| crate::files::has_marker(text))
}

/// The changes since the lock. Breaking ones are reported with the advice `accept`; with `--strict` they end the run.
pub fn changes(
    lock: Lock,
    model: &Provider,
    old: Option<&OldProvider>,
    input: &InputArguments,
    accept: &str,
) -> Option<Vec<Change>> {
    let mut changes = lock
        .previous()
        .map(|old| evolve::diff(old, model))
        .unwrap_or_default();
    changes.splice(
        ..0,
        old.iter()
            .flat_map(|old| old.breaking_moves(lock.previous(), model)),
    );
    let mut sink = Sink::default();
    for entry in evolve::entries(&changes)
        .iter()
        .filter(|one| one.first().breaking)
    {
        let message = format!("breaking change: {}", entry.short_sentence());
        let (message, accept) = match input.strict {
            true => (
                Diagnostic::error(Code::BreakingChange, message),
                "run once without `--strict`",
            ),
            false => (Diagnostic::warning(Code::BreakingChange, message), accept),
        };
        let mut help = format!(
            "undo the change in the mapping, or {accept} and tell users: \"{}\"",
            entry.advice()
        );
        for hint in entry.hints() {
            help += &format!(" {hint}");
        }
        if sink.diagnostics().is_empty() {
            help += &format!(" ({AFRESH})");
        }
        sink.push(message.help(help));
    }
    report::diagnostics(&sink, &Sources::default(), input);
    (!sink.has_errors()).then_some(changes)
}

/// `3 changes, 1 breaking`
pub fn tally(changes: &[Change]) -> String {
    // As they are printed: one line for a change that a resource shares with its data sources.
    let entries = evolve::entries(changes);
    let breaking = entries
        .iter()
        .filter(|entry| entry.first().breaking)
        .count();
    format!(
        "{}, {breaking} breaking",
        report::count(entries.len(), "change")
    )
}

/// The crate's changelog over the runs of one process: each run's entries replace those of the last.
#[derive(Default)]
pub struct Changelog {
    original: Option<String>,
    written: Option<String>,
}

impl Changelog {
    pub fn was_amended(&self) -> bool {
        self.written.is_some()
    }

    pub fn amend(&mut self, present: Option<&str>, changes: &[Change]) -> String {
        if present != self.written.as_deref() {
            self.original = present.map(str::to_owned);
        }
        let text = match (&self.original, changes) {
            (Some(original), []) => original.clone(),
            (original, _) => evolve::changelog::merged(original.as_deref(), changes),
        };
        self.written.insert(text).clone()
    }
}
