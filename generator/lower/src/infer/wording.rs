//! The words in an operation's id and summary, as evidence of what it does.

use crate::naming;
use crate::openapi::Operation;

pub const CREATING: [&str; 4] = ["create", "add", "new", "upsert"];
const UPSERTING: [&str; 6] = ["upsert", "write", "set", "put", "replace", "save"];
const UPDATING: [&str; 3] = ["update", "edit", "modify"];

pub fn mentions(text: &str, verbs: &[&str]) -> bool {
    let words = naming::attribute(text).unwrap_or_default();
    words
        .split('_')
        .any(|word| verbs.contains(&word.trim_end_matches('s')))
}

/// The id and the summary.
pub fn title(operation: &Operation) -> String {
    let id = operation.id.as_deref().unwrap_or_default();
    format!("{id} {}", operation.summary)
}

pub fn has_status(operation: &Operation, status: &str) -> bool {
    operation.responses.iter().any(|one| one.status == status)
}

/// Whether the document calls it an update and nowhere hints that it creates as well.
pub fn only_updates(operation: &Operation) -> bool {
    let title = title(operation);
    mentions(&title, &UPDATING)
        && !mentions(&title, &CREATING)
        && !operation.description.to_lowercase().contains("creat")
        && !has_status(operation, "201")
}

pub fn creates(operation: &Operation) -> bool {
    has_status(operation, "201") || mentions(&title(operation), &CREATING)
}

/// Whether it is described as a write that may be repeated.
pub fn upserts(operation: &Operation) -> bool {
    let title = title(operation);
    mentions(&title, &UPSERTING) || mentions(&title, &UPDATING) && creates(operation)
}

/// Whether it is described as a create and as nothing else, so that a second request may be refused.
pub fn only_creates(operation: &Operation) -> bool {
    let title = title(operation);
    mentions(&title, &["create", "new", "enable", "register", "install"])
        && !upserts(operation)
        && !operation.description.to_lowercase().contains("update")
}
