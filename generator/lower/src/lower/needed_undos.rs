//! Turns the conventions off for a line that is an error with them, as `inferred: undo` does. Such a line names an
//! attribute as the document has it.
//!
//! ```text
//! owner_id: {description: Its owner.}    the convention has made `owner_id`, and stays
//! owner.id: {description: Its owner.}    `owner` stays an object, since no other `owner.id` exists
//! ```

use crate::diagnostic::{Diagnostic, Severity, Sink, Target};
use crate::lower::decided;
use crate::mapping::{AttributeMapping, Mapping, ResourceMapping};
use crate::source::Position;

/// The result of `lower` with the fewest errors, for `mapping` or a copy in which some lines undo conventions.
pub fn lower<T>(mapping: &Mapping, sink: &mut Sink, lower: impl Fn(&Mapping, &mut Sink) -> T) -> T {
    let attempt = |mapping: &Mapping| {
        let mut sink = Sink::default();
        (lower(mapping, &mut sink), sink)
    };
    let mut best = attempt(mapping);
    let mut amended = None;
    for reach in [Reach::Line, Reach::Entry] {
        if !best.1.has_errors() {
            break;
        }
        let amended = amended.get_or_insert_with(|| mapping.clone());
        if undo_blamed(amended, &best.1, reach) {
            best = std::cmp::min_by_key(best, attempt(amended), |(_, sink)| errors(sink).count());
        }
    }
    for diagnostic in best.1.diagnostics() {
        sink.push(diagnostic.clone());
    }
    best.0
}

/// Which lines an error may be due to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    /// The one that it points at.
    Line,
    /// Also its siblings with `from` or `to`, which leave the property that they replace as an attribute of its own.
    Entry,
}

/// Returns whether any line has changed.
fn undo_blamed(mapping: &mut Mapping, sink: &Sink, reach: Reach) -> bool {
    let is_blamed = |line: &Position| is_blamed(sink, line);
    let mut blamed = Vec::<&mut AttributeMapping>::new();
    for entry in mapping
        .resources
        .values_mut()
        .chain(mapping.data_sources.values_mut())
    {
        let has_error = reach == Reach::Entry && is_blamed(&entry.position);
        let is_placed = |line: &AttributeMapping| line.from.is_some() || line.to.is_some();
        let lines = entry.attributes.values_mut();
        blamed
            .extend(lines.filter(|line| is_blamed(&line.position) || has_error && is_placed(line)));
    }
    let invocations = mapping.actions.values_mut().map(|one| &mut one.about);
    for entry in invocations.chain(mapping.ephemeral.values_mut().map(|one| &mut one.about)) {
        blamed.extend(
            entry
                .attributes
                .values_mut()
                .filter(|line| is_blamed(&line.position)),
        );
    }
    let rules = mapping
        .rules
        .iter_mut()
        .filter(|rule| is_blamed(&rule.position));
    blamed.extend(rules.map(|rule| &mut rule.settings));
    undo(blamed)
}

/// A copy of `entry` in which the lines with an error undo conventions. `None` if there is no such line.
pub fn in_entry(entry: &ResourceMapping, sink: &Sink) -> Option<ResourceMapping> {
    errors(sink).next()?;
    let mut entry = entry.clone();
    let lines = entry.attributes.values_mut();
    undo(
        lines
            .filter(|line| is_blamed(sink, &line.position))
            .collect(),
    )
    .then_some(entry)
}

fn is_blamed(sink: &Sink, line: &Position) -> bool {
    let mut labels = errors(sink).flat_map(|error| &error.labels);
    labels.any(|label| matches!(&label.target, Target::Node(at, _) if is_within(at, line)))
}

/// Returns whether any line has changed.
fn undo(mut blamed: Vec<&mut AttributeMapping>) -> bool {
    blamed.retain(|line| !line.undoes_conventions && !decided::states_keep(line));
    for line in &mut blamed {
        line.undoes_conventions = true;
    }
    !blamed.is_empty()
}

fn errors(sink: &Sink) -> impl Iterator<Item = &Diagnostic> {
    sink.diagnostics()
        .iter()
        .filter(|one| one.severity == Severity::Error)
}

pub(super) fn is_within(inner: &Position, outer: &Position) -> bool {
    let rest = inner.pointer.as_str().strip_prefix(outer.pointer.as_str());
    inner.file == outer.file && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
