//! Decides for the path-based rules whether an operation's id and summary describe a create, an update or an upsert.

use crate::naming::verbs::{CREATING, CREATING_ONCE, EDITING, UPDATING, UPSERTING};
use crate::openapi::Operation;
use gen_search::words;

pub use words::title;

/// Whether `text` has one of `verbs` as a word, with or without a final `s`.
pub fn mentions(text: &str, verbs: &[&str]) -> bool {
    words::split(text)
        .iter()
        .any(|word| verbs.contains(&word.trim_end_matches('s')))
}

pub fn has_status(operation: &Operation, status: &str) -> bool {
    operation.responses.iter().any(|one| one.status == status)
}

/// Whether the document calls it an update and nowhere hints that it creates as well.
pub fn only_updates(operation: &Operation) -> bool {
    let title = title(operation);
    mentions(&title, UPDATING)
        && !mentions(&title, CREATING)
        && !operation.description.to_lowercase().contains("creat")
        && !has_status(operation, "201")
}

/// A broader [`only_updates`] for the safety checks: it knows more verbs, and ignores the description.
pub fn only_edits(operation: &Operation) -> bool {
    mentions(&title(operation), EDITING) && !creates(operation)
}

pub fn creates(operation: &Operation) -> bool {
    has_status(operation, "201") || mentions(&title(operation), CREATING)
}

/// Whether it is described as a write that may be repeated.
pub fn upserts(operation: &Operation) -> bool {
    let title = title(operation);
    mentions(&title, UPSERTING) || mentions(&title, UPDATING) && creates(operation)
}

/// Whether it is described as a create and as nothing else, so that a second request may be refused.
pub fn only_creates(operation: &Operation) -> bool {
    let title = title(operation);
    mentions(&title, CREATING_ONCE)
        && !upserts(operation)
        && !operation.description.to_lowercase().contains("update")
}
