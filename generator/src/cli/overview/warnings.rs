//! Holds the warnings of a run until its result is printed, and prints those that repeat as one.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::report;
use crate::diagnostic::{Diagnostic, Sink};
use crate::source::Sources;
use std::collections::BTreeMap;

/// So many warnings of one kind, or more, are printed as one.
const REPEATED: usize = 3;
/// How many of their subjects that one names.
const MOST_SUBJECTS: usize = 5;

/// The text for standard error.
#[derive(Default)]
pub struct Warnings(String);

impl Warnings {
    /// Programs get each warning at once, as does a run that `--strict` may end.
    pub fn hold(sink: &Sink, sources: &Sources, input: &InputArguments) -> Self {
        if input.format == Format::Json || input.strict {
            report::diagnostics(sink, sources, input);
            return Self::default();
        }
        if input.verbose {
            return Self(report::screenful(sink.diagnostics(), sources, input));
        }
        Self(report::screenful(
            &grouped(sink.diagnostics()),
            sources,
            input,
        ))
    }

    /// Prints them, unless that has been done.
    pub fn print(&mut self) {
        report::err(&std::mem::take(&mut self.0));
    }

    /// The same after an empty line.
    pub fn print_below(&mut self) {
        if !self.0.is_empty() {
            report::err("\n");
        }
        self.print();
    }
}

/// Joins the warnings that differ only in their places and in the names that they quote.
fn grouped(all: &[Diagnostic]) -> Vec<Diagnostic> {
    let mut positions = BTreeMap::new();
    let mut groups = Vec::<Vec<&Diagnostic>>::new();
    for one in all {
        let words = Vec::from_iter(one.message.split('`').step_by(2));
        let position = *positions
            .entry((one.severity, one.code, words))
            .or_insert(groups.len());
        match groups.get_mut(position) {
            Some(group) => group.push(one),
            None => groups.push(vec![one]),
        }
    }
    let printed = groups.into_iter().flat_map(|group| match group.len() {
        REPEATED.. => vec![joined(group[0], &group[1..])],
        _ => group.into_iter().cloned().collect(),
    });
    printed.collect()
}

/// The first, which also counts the others and names what they are about.
fn joined(first: &Diagnostic, others: &[&Diagnostic]) -> Diagnostic {
    let mut subjects = Vec::new();
    for other in others {
        let mut pairs = other.message.split('`').zip(first.message.split('`'));
        if let Some((subject, _)) = pairs.find(|(own, shown)| own != shown)
            && !subjects.contains(&subject)
        {
            subjects.push(subject);
        }
    }
    let about = match subjects.is_empty() {
        true => String::new(),
        false => format!(", about {}", super::first_of(&subjects, MOST_SUBJECTS)),
    };
    let more = format!(
        "{} more like it{about}; `--verbose` prints them",
        others.len()
    );
    let help = match &first.help {
        Some(help) => format!("{help} ({more})"),
        None => more,
    };
    first.clone().help(help)
}
