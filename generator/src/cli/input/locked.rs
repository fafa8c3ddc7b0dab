//! Runs the pipeline for the commands that describe the locked provider also with `--spec`, or without `use_lock`.
//!
//! A command line that names its inputs must not fail because of a lock that it does not name. Where it would, the
//! provider without the lock decides.

use super::{Analysed, Outcome, analyse_by, attempt, in_project, open};
use crate::Inputs;
use crate::cli::arguments::InputArguments;
use crate::cli::project::{self, Locks};
use crate::cli::report;
use crate::diagnostic::Sink;
use crate::files::Problem;
use crate::report::Analysis;
use crate::source::Sources;
use std::path::Path;
use std::sync::{Arc, OnceLock};

/// The provider that a command describes.
pub struct Described {
    pub analysis: Analysis,
    pub sink: Sink,
    pub passes_strict: bool,
}

impl Described {
    pub fn new((analysis, sink): (Analysis, Sink)) -> Self {
        Self {
            passes_strict: report::is_complete(&sink, &analysis.model),
            analysis,
            sink,
        }
    }
}

/// Like [`analyse_by`], under the project's lock unless a flag decides. `has_subjects` returns whether a
/// provider has the types and attributes that the command line names.
pub fn analyse_locked(
    input: &InputArguments,
    analyse: impl Fn(Sources, &Inputs, &mut Sink) -> Analysed + Copy,
    has_subjects: &dyn Fn(&Analysis) -> bool,
) -> Option<Described> {
    if input.lock.is_some() || input.no_lock || project::follows_lock(input) {
        return analyse_by(input, analyse).map(Described::new);
    }
    let (sources, unlocked_inputs) = open(input, project::mapping(input), &mut Vec::new())?;
    let found = Arc::new(OnceLock::new());
    let lock = Locks::of(input).into_lock(found.clone()).previewed();
    let inputs = Inputs {
        lock: in_project(lock, input),
        ..unlocked_inputs.clone()
    };
    let locked = attempt(input, sources.clone(), &inputs, analyse);
    if let Ok(analysis) = &locked.analysis {
        project::mention_missed_lock(input, &analysis.model);
    }
    let Some(path) = found.get() else {
        return locked.report_with_lock_notes(input).map(Described::new);
    };

    let names_inputs = input.project.is_none();
    let without_lock = || attempt(input, sources.clone(), &unlocked_inputs, analyse);
    let is_usable = |outcome: &Outcome| outcome.analysis.as_ref().is_ok_and(has_subjects);
    if names_inputs && !is_usable(&locked) {
        let unlocked = without_lock();
        if locked.analysis.is_err() || is_usable(&unlocked) {
            let analysed = unlocked.report(input)?;
            report::message("warning", &unused_lock(path, &locked), input.format);
            return Some(Described::new(analysed));
        }
    }

    project::announce_file("lock", path, input);
    let mut described = Described::new(locked.report(input)?);
    if names_inputs && input.strict && !described.passes_strict {
        let Outcome { analysis, sink, .. } = without_lock();
        described.passes_strict =
            analysis.is_ok_and(|analysis| report::is_complete(&sink, &analysis.model));
    }
    Some(described)
}

fn unused_lock(path: &Path, locked: &Outcome) -> Problem {
    let path = report::shell_word(path);
    let (cause, help) = match locked.analysis {
        Ok(_) => (
            "lacks a name on the command line",
            format!("`gen review --lock {path}` lists the locked resources"),
        ),
        Err(_) => ("causes errors", format!("`--lock {path}` prints them")),
    };
    Problem {
        sentence: format!("this is not the locked provider, because the lock `{path}` {cause}"),
        help,
    }
}
