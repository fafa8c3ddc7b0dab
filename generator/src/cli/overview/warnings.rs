//! Holds the warnings of a run until its result is printed, and prints those that repeat as one, and shortens or omits
//! those that an earlier run has printed.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::report;
use crate::diagnostic::{Code, Diagnostic, Severity, Sink};
use crate::model::Provider;
use crate::report::one_line;
use crate::source::Sources;
use std::collections::BTreeMap;

/// So many warnings of one kind, or more, are printed as one.
const REPEATED: usize = 3;
/// How many of their subjects that one names.
const MOST_SUBJECTS: usize = 5;

/// How a warning is printed without `--verbose`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mention {
    Whole,
    OneLine,
    None,
}

/// The text for standard error.
#[derive(Default)]
pub struct Warnings(String);

impl Warnings {
    /// Programs get each warning at once, as does a run that `--strict` may end.
    pub fn hold(
        sink: &Sink,
        sources: &Sources,
        input: &InputArguments,
        mention: &dyn Fn(&Diagnostic) -> Mention,
    ) -> Self {
        if input.format == Format::Json || input.strict {
            report::diagnostics(sink, sources, input);
            return Self::default();
        }
        if input.verbose {
            return Self(report::screenful(sink.diagnostics(), sources, input));
        }
        let (mut seen, mut new) = (Vec::new(), Vec::new());
        for warning in sink.diagnostics() {
            match mention(warning) {
                Mention::Whole => new.push(warning.clone()),
                Mention::OneLine => seen.push(warning.clone()),
                Mention::None => {}
            }
        }
        Self(shortened(&seen) + &report::screenful(&grouped(&new), sources, input))
    }

    /// Whether the run that wrote the lock has printed this warning or note, as far as the `locked` model shows: the warning is
    /// about the document, and each type that it concerns is as it was.
    pub fn is_seen(warning: &Diagnostic, locked: &Provider, model: &Provider) -> bool {
        let is_about_document = ["G1", "G3"]
            .iter()
            .any(|range| warning.code.as_str().starts_with(range));
        let is_known = |subject: &String| {
            let (name, address) = subject.split_once('.').unwrap_or((subject, ""));
            let type_name = format!("{}_{name}", model.name);
            let of_source = || {
                locked
                    .data_sources
                    .get(&type_name)
                    .map(|source| &source.attributes)
            };
            let attributes = locked
                .resources
                .get(&type_name)
                .map(|resource| &resource.attributes);
            attributes
                .or_else(of_source)
                .is_some_and(|all| address.is_empty() || all.find(address).is_some())
        };
        let has_same_types = || {
            locked.resources.keys().eq(model.resources.keys())
                && locked.data_sources.keys().eq(model.data_sources.keys())
        };
        warning.severity != Severity::Error
            && is_about_document
            && match warning.subjects.is_empty() {
                true => has_same_types(),
                false => warning.subjects.iter().all(is_known),
            }
    }

    /// Whether it is about a limit of a resource, which `gen init` has printed.
    pub fn is_in_overview(warning: &Diagnostic) -> bool {
        matches!(warning.code, Code::NoRead | Code::IdUntold)
    }

    /// Whether the document has no other flaws than when `locked` was written, as far as the models show.
    pub fn has_same_parts(locked: &Provider, model: &Provider) -> bool {
        let mut pairs = locked.resources.values().zip(model.resources.values());
        locked.skipped == model.skipped
            && locked.resources.keys().eq(model.resources.keys())
            && pairs.all(|(old, new)| old.attributes.keys().eq(new.attributes.keys()))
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

/// One line for each code, without places and help.
fn shortened(seen: &[Diagnostic]) -> String {
    let mut by_code = BTreeMap::<_, Vec<_>>::new();
    for warning in seen {
        by_code
            .entry((warning.code, warning.severity == Severity::Warning))
            .or_default()
            .push(&warning.message);
    }
    let lines = by_code.iter().map(|((code, is_warning), messages)| {
        let severity = if *is_warning { "warning" } else { "note" };
        let more = match messages.len() - 1 {
            0 => String::new(),
            more => format!(" (and {more} more)"),
        };
        format!(
            "{severity}[{}]: {}{more}\n",
            code.as_str(),
            one_line(messages[0])
        )
    });
    let lines = String::from_iter(lines);
    match lines.is_empty() {
        true => lines,
        false => lines + "  `--verbose` prints the places and the fixes\n",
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
