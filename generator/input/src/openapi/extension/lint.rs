//! Reports vendor extensions that have no effect or an invalid value.

use super::{Families, is_understood, known};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::source::{Position, Sources, Tree};
use std::collections::BTreeMap;

#[derive(Default)]
struct Found {
    /// The unsupported extensions, each with its count and first position.
    unused: BTreeMap<String, (usize, Position)>,
    wrong: Vec<Diagnostic>,
}

/// Reports each invalid value, and lists in one note the unsupported extensions of the enabled families, since the user
/// expects those to have an effect.
pub fn report_ineffective(
    sources: &Sources,
    files: &[usize],
    families: &Families,
    sink: &mut Sink,
) {
    if families.is_empty() {
        return;
    }
    let mut found = Found::default();
    for file in files {
        let root = Position::root(*file);
        collect(families, &sources.file(*file).tree, &root, &mut found);
    }
    for message in found.wrong {
        sink.push(message);
    }
    let unused = found.unused;
    let Some((_, (_, first))) = unused.first_key_value() else {
        return;
    };
    let names: Vec<String> = unused
        .iter()
        .take(12)
        .map(|(name, (count, _))| match count {
            1 => format!("`{name}`"),
            count => format!("`{name}` ({count} times)"),
        })
        .collect();
    let more = match unused.len().saturating_sub(names.len()) {
        0 => String::new(),
        number => format!(" and {number} more"),
    };
    let message = format!(
        "these vendor extensions are not supported and have no effect: {}{more}",
        names.join(", ")
    );
    sink.push(
        Diagnostic::note(Code::Unread, message)
            .at(first, "first used here")
            .help(
                "if the provider needs what they describe, configure it in the mapping; \
                otherwise nothing needs doing",
            ),
    );
}

fn collect(families: &Families, node: &Tree, position: &Position, found: &mut Found) {
    for (name, value) in node.members() {
        let place = || position.child(name);
        if name.starts_with("x-") && is_understood(families, name) {
            if !known::is_known(name) || has_no_effect(name, value) {
                let entry = found.unused.entry(name.to_string());
                entry.or_insert_with(|| (0, place())).0 += 1;
            } else if let Some(wanted) = known::wanted(name).filter(|wanted| !wanted.admits(value))
            {
                let message = format!("`{name}` must be {}", wanted.words());
                found.wrong.push(
                    Diagnostic::warning(Code::Malformed, message)
                        .at_value(&place(), "has no effect")
                        .help(
                            "correct or remove it in the document, with an overlay if the \
                            document is not yours",
                        ),
                );
            }
        } else if matches!(value, Tree::Object(_) | Tree::Array(_)) && !is_data(name) {
            collect(families, value, &place(), found);
        }
    }
    for (index, element) in node.elements().iter().enumerate() {
        if matches!(element, Tree::Object(_) | Tree::Array(_)) {
            let place = position.child(&index.to_string());
            collect(families, element, &place, found);
        }
    }
}

/// List elements can only be matched by a single key.
fn has_no_effect(name: &str, value: &Tree) -> bool {
    name == "x-kubernetes-list-map-keys" && value.elements().len() > 1
}

/// Whether the key holds API values, whose own keys are not extensions.
fn is_data(name: &str) -> bool {
    matches!(name, "example" | "examples" | "default" | "enum")
}
