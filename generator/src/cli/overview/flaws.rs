//! Recognises the diagnostics about flaws of the document, and among them those in parts that the mapping ignores.

use crate::diagnostic::{Code, Diagnostic, Severity, Target};
use crate::mapping::Mapping;
use crate::model::{AttributeMap, Attributes, Provider};
use crate::naming;
use crate::openapi::{Api, Operation};
use crate::source::{Pointer, Position, Tree};
use std::collections::BTreeSet;

/// How many levels of nested attributes are searched. Fully expanded, a type may have millions.
const DEEPEST: usize = 3;

/// Whether only a change of the document would end it. `mapping` is the number of the mapping's file.
pub fn is_flaw(diagnostic: &Diagnostic, mapping: Option<usize>) -> bool {
    let is_of_document = matches!(
        diagnostic.code,
        Code::Malformed
            | Code::Conflict
            | Code::Circle
            | Code::Unread
            | Code::NameCollision
            | Code::Recursion
            | Code::TooLarge
            | Code::FormatContradicted
    );
    is_of_document
        && diagnostic.severity != Severity::Error
        && position(diagnostic).is_some_and(|position| Some(position.file) != mapping)
}

fn position(diagnostic: &Diagnostic) -> Option<&Position> {
    match &diagnostic.labels.first()?.target {
        Target::Node(position, _) => Some(position),
        Target::Bytes(..) => None,
    }
}

/// The warnings among `all` that are about an operation or a property which the mapping ignores.
pub fn ignored(
    api: &Api,
    mapping: &Mapping,
    model: &Provider,
    all: &[Diagnostic],
) -> Vec<Diagnostic> {
    let is_warning = |flaw: &&Diagnostic| flaw.severity == Severity::Warning;
    let flaws = all.iter().filter(|flaw| is_flaw(flaw, None));
    let flaws: Vec<&Diagnostic> = flaws.filter(is_warning).collect();
    if flaws.is_empty() {
        return Vec::new();
    }
    let parts = Parts::of(api, model);
    let is_ignored = |position: &Position| {
        parts.as_ref().is_some_and(|parts| parts.ignores(position))
            || is_in_ignored_property(mapping, model, &position.pointer)
    };
    let flaws = flaws.into_iter();
    let ignored = flaws.filter(|flaw| position(flaw).is_some_and(is_ignored));
    ignored.cloned().collect()
}

/// The operations of the document with all that they refer to.
struct Parts {
    ignored: BTreeSet<Position>,
    others: BTreeSet<Position>,
}

impl Parts {
    /// `None` if no operation is ignored, or if references lead into other files.
    fn of(api: &Api, model: &Provider) -> Option<Self> {
        let deliberate = model.skipped.iter().filter(|skipped| skipped.deliberate);
        let calls: BTreeSet<&str> = deliberate.map(|skipped| skipped.subject.as_str()).collect();
        let (ignored, others): (Vec<&Operation>, Vec<&Operation>) = api
            .operations
            .iter()
            .partition(|operation| calls.contains(operation.call().as_str()));
        if ignored.is_empty() {
            return None;
        }
        Some(Self {
            ignored: reached_from(api, &ignored)?,
            others: reached_from(api, &others)?,
        })
    }

    fn ignores(&self, position: &Position) -> bool {
        is_within(position, &self.ignored) && !is_within(position, &self.others)
    }
}

fn reached_from(api: &Api, operations: &[&Operation]) -> Option<BTreeSet<Position>> {
    let mut waiting = Vec::new();
    for operation in operations {
        waiting.push(operation.position.clone());
        waiting.push(Position {
            file: operation.position.file,
            pointer: operation.position.pointer.parent().child("parameters"),
        });
    }
    let mut reached = BTreeSet::new();
    while let Some(position) = waiting.pop() {
        if !reached.insert(position.clone()) {
            continue;
        }
        let file = api.sources.file(position.file);
        let mut nodes: Vec<&Tree> = file.at(&position.pointer).into_iter().collect();
        while let Some(node) = nodes.pop() {
            if let Some(target) = node.get("$ref").and_then(Tree::as_str) {
                waiting.push(Position {
                    file: position.file,
                    pointer: Pointer::from_fragment(target.strip_prefix('#')?),
                });
            }
            nodes.extend(node.members().iter().map(|(_, member)| member));
            nodes.extend(node.elements());
        }
    }
    Some(reached)
}

fn is_within(position: &Position, parts: &BTreeSet<Position>) -> bool {
    let mut outer = position.clone();
    while !outer.pointer.as_str().is_empty() {
        if parts.contains(&outer) {
            return true;
        }
        outer.pointer = outer.pointer.parent();
    }
    false
}

/// Whether the mapping ignores a property around `pointer`, and no resource has one of that name.
fn is_in_ignored_property(mapping: &Mapping, model: &Provider, pointer: &Pointer) -> bool {
    let segments: Vec<String> = pointer.segments().collect();
    let pairs = segments.windows(2);
    let mut properties = pairs
        .filter(|pair| pair[0] == "properties")
        .map(|pair| &pair[1]);
    properties.any(|property| {
        let name = naming::attribute(property).unwrap_or_default();
        has_ignore(mapping, &name) && !is_used(model, property)
    })
}

fn has_ignore(mapping: &Mapping, name: &str) -> bool {
    let (mut rules, entries) = (mapping.rules.iter(), mapping.resources.values());
    let mut attributes = entries.filter_map(|entry| entry.attributes.get(name));
    rules.any(|rule| rule.settings.ignore && rule.matches_attribute(name))
        || attributes.any(|attribute| attribute.ignore)
}

fn is_used(model: &Provider, property: &str) -> bool {
    let mut resources = model.resources.values();
    resources.any(|resource| has_property(&resource.attributes, property, DEEPEST))
}

fn has_property(attributes: &AttributeMap, property: &str, depth: usize) -> bool {
    attributes.values().any(|attribute| {
        let has_member =
            |members: &Attributes| depth > 0 && has_property(members, property, depth - 1);
        attribute.wire == property || attribute.kind.object().is_some_and(has_member)
    })
}
