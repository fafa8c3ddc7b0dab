//! Recognises what the document has only spelled otherwise since the lock was written, so that the merge sees no change.
//!
//! | The document has renamed | Which side adapts | Module |
//! | --- | --- | --- |
//! | A path parameter: `{id}` to `{team_id}` | The document, before inference, because no request shows that name | `paths` |
//! | A version: `/v2` to `/{version}` | The document | `version_segment` |
//! | Another parameter: `pageSize` to `page_size` | The lock | `parameters` |
//! | A property: `userName` to `user_name` | The lock | `properties` |
//!
//! Neither adapts where `meaning` finds that the new name asks for another value, as `{username}` does after `{id}`.
//! `other_keys` then stops the run.

mod meaning;
pub mod other_keys;
pub mod parameters;
pub mod paths;
pub mod properties;
mod version_segment;

/// The item of an iterator that has exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    match (items.next(), items.next()) {
        (Some(item), None) => Some(item),
        _ => None,
    }
}
