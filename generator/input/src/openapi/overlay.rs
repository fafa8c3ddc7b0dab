//! Applies OpenAPI Overlays 1.0 to 1.2 to the documents: each action updates, copies or removes nodes by JSONPath (RFC 9535).
//!
//! `action` reads one action, `edit` changes a document, and `cost` rejects a JSONPath that would take too long.

mod action;
mod cost;
mod edit;

use super::reference::anchor::base_uri;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::source::{FileType, Pointer, Position, SourceFile, Sources, Tree};
use action::{Action, Change, Query};
use edit::{Document, Mismatch, Update};
use std::collections::BTreeSet;

/// Applies the overlays in order to all documents. Diagnostics about a value from an overlay point into that overlay.
pub fn apply(sources: &Sources, documents: &[usize], overlays: &[usize], sink: &mut Sink) {
    if overlays.is_empty() {
        return;
    }
    let mut documents: Vec<Document> = documents
        .iter()
        .map(|file| Document::new(sources, *file))
        .collect();
    for overlay in overlays {
        apply_overlay(sources, &mut documents, *overlay, sink);
    }
    for document in documents {
        document.save(sources);
    }
}

fn apply_overlay(sources: &Sources, documents: &mut [Document], overlay: usize, sink: &mut Sink) {
    let source = sources.file(overlay);
    let root = Position::root(overlay);
    if let Some(note) = sources.replaced_spaces(overlay) {
        sink.push(note);
    }
    let version = source.tree.get("overlay").and_then(Tree::scalar_text);
    let version = version.unwrap_or_default();
    // Without quotes, `1.0` is the number 1.
    let mut numbers = version.trim().split('.');
    if numbers.next() != Some("1") {
        return sink.push(not_an_overlay(&source, &root));
    }
    let is_strict = numbers.next().is_some_and(|minor| minor != "0");
    action::report_unknown_fields(&source.tree, &root, &action::OVERLAY_FIELDS, sink);

    let place = root.child("actions");
    let actions = match source.tree.get("actions") {
        None | Some(Tree::Null) => return,
        Some(actions @ Tree::Array(_)) => actions,
        Some(other) => {
            let message = format!("`actions` is {}, but must be a list", other.kind());
            return sink.push(*error(
                &place,
                message,
                "begin each action with `- target:`",
            ));
        }
    };
    let mut extended = extended(sources, documents, overlay, sink);
    for (node, position) in actions.elements_at(&place) {
        let applied = action::read(&source.tree, node, &position, sink)
            .and_then(|action| apply_action(sources, &mut extended, &action, is_strict, sink));
        if let Err(diagnostic) = applied {
            sink.push(*diagnostic);
        }
    }
}

fn not_an_overlay(source: &SourceFile, root: &Position) -> Diagnostic {
    let other = FileType::of(source).filter(|found| *found != FileType::OVERLAY);
    let label = other.map(|other| format!("found {}", other.name));
    Diagnostic::error(Code::Overlay, "this is not an OpenAPI Overlay 1.x")
        .at_value(root, label.unwrap_or_default())
        .help("add the top-level field `overlay: 1.0.0`")
}

/// The document that the overlay's `extends` names by its location or its `$self`, or else all.
fn extended<'a>(
    sources: &Sources,
    documents: &'a mut [Document],
    overlay: usize,
    sink: &mut Sink,
) -> Vec<&'a mut Document> {
    let source = sources.file(overlay);
    let extends = source.tree.get("extends").and_then(Tree::as_str);
    // A single document is meant in any case: `extends` often has the URL from which it was downloaded.
    let (Some(extends), 2..) = (extends, documents.len()) else {
        return documents.iter_mut().collect();
    };
    let wanted = base_uri(&source, Some(&source.tree)).and_then(|base| base.join(extends).ok());
    let is_named = |document: &Document| {
        let file = sources.file(document.file);
        let uris = [base_uri(&file, None), base_uri(&file, Some(&file.tree))];
        wanted.is_some() && uris.contains(&wanted)
    };
    let is_known = documents.iter().any(is_named);
    if !is_known {
        let message = "`extends` names none of the documents, so the overlay is applied to all";
        sink.push(
            Diagnostic::warning(Code::OverlayUnmatched, message)
                .at_value(&Position::root(overlay).child("extends"), "")
                .help("write the document's path relative to the overlay, or remove `extends`"),
        );
    }
    let all = documents.iter_mut();
    all.filter(|document| !is_known || is_named(document))
        .collect()
}

/// Since Overlay 1.1, which `is_strict`, values of different types cannot be merged.
fn apply_action(
    sources: &Sources,
    documents: &mut [&mut Document],
    action: &Action<'_>,
    is_strict: bool,
    sink: &mut Sink,
) -> Result<(), Box<Diagnostic>> {
    let place = &action.target.place;
    let mut is_matched = false;
    for document in documents {
        let targets = document.select(&action.target)?;
        if targets.is_empty() {
            continue;
        }
        is_matched = true;
        let (value, origin) = match &action.change {
            Change::Remove => {
                remove(sources, document, &targets, place)?;
                continue;
            }
            Change::Update(value, origin) => (Tree::clone(value), origin.clone()),
            Change::Copy(source) => copied(sources, document, source, &targets)?,
        };
        if is_strict {
            check_same_kind(document, &targets, place)?;
        }
        let update = Update { sources, is_strict };
        for target in &targets {
            document
                .update(update, target, &value, &origin)
                .map_err(|mismatch| incompatible(&mismatch, place))?;
        }
    }
    if !is_matched {
        sink.push(
            Diagnostic::warning(
                Code::OverlayUnmatched,
                "`target` matches nothing, so this overlay action has no effect",
            )
            .at_value(place, "")
            .help("correct the JSONPath, or remove the action"),
        );
    }
    Ok(())
}

fn remove(
    sources: &Sources,
    document: &mut Document,
    targets: &[Pointer],
    place: &Position,
) -> Result<(), Box<Diagnostic>> {
    if targets.contains(&Pointer::root()) {
        let help = "target a part of it, such as `$.paths['/pets']`";
        return Err(error(place, "the whole document cannot be removed", help));
    }
    for target in targets {
        document.remove(sources, target);
    }
    Ok(())
}

/// The one node that `source` selects, and where it was written.
fn copied(
    sources: &Sources,
    document: &mut Document,
    source: &Query,
    targets: &[Pointer],
) -> Result<(Tree, Position), Box<Diagnostic>> {
    let found = document.select(source)?;
    let [pointer] = found.as_slice() else {
        let message = format!("`copy` selects {} values instead of one", found.len());
        let help = "write the JSONPath of a single value, such as `$.components.schemas.Pet`";
        return Err(error(&source.place, message, help));
    };
    let Some(value) = document.copy(pointer, targets) else {
        let message = "the copies would make the document too large or too deep";
        let help = "refer to the value with a `$ref` in `update`";
        return Err(error(&source.place, message, help));
    };
    let position = Position {
        file: document.file,
        pointer: pointer.clone(),
    };
    Ok((value, sources.origin(&position)))
}

fn check_same_kind(
    document: &Document,
    targets: &[Pointer],
    place: &Position,
) -> Result<(), Box<Diagnostic>> {
    let kinds: BTreeSet<&str> = targets
        .iter()
        .filter_map(|target| document.at(target))
        .map(|node| match node {
            Tree::Object(_) => "objects",
            Tree::Array(_) => "lists",
            _ => "scalars",
        })
        .collect();
    if kinds.len() < 2 {
        return Ok(());
    }
    let kinds: Vec<&str> = kinds.into_iter().collect();
    let message = format!("`target` selects {}", kinds.join(" and "));
    Err(error(
        place,
        message,
        "write one action for each type of value",
    ))
}

fn incompatible(mismatch: &Mismatch, place: &Position) -> Box<Diagnostic> {
    let Mismatch {
        pointer,
        target,
        update,
    } = mismatch;
    let message = format!("`#{pointer}` is {target}, and {update} cannot be merged into it");
    let help = "to replace it, `remove` it in an earlier action, and update the enclosing object";
    error(place, message, help)
}

fn error(place: &Position, message: impl Into<String>, help: &str) -> Box<Diagnostic> {
    let message: String = message.into();
    Box::new(
        Diagnostic::error(Code::Overlay, message)
            .at_value(place, "")
            .help(help),
    )
}

#[cfg(test)]
mod tests;
