//! Recognises properties that the server sets, by their names: `created_at`, `etag`, `resource_version`.

use crate::lexicon::{server_values, values};
use crate::model::Kind;
use crate::openapi::Schema;
use tfsdk_conventions::{id, stamp};

/// Whether the server sets a property of this name once, at creation.
pub fn is_stable(name: &str) -> bool {
    stamp::is_set_once(name) || id::ASSIGNED.contains(&name) || name == "guid"
}

/// Whether the server sets this property on every change.
pub fn is_touched(name: &str, schema: &Schema, kind: &Kind) -> bool {
    matches!(kind, Kind::String | Kind::Integer | Kind::Number)
        && stamp::is_set_by_changes(name, schema.format == "date-time")
}

/// Names of a version that an update sends back for optimistic locking.
pub fn is_lock_version(name: &str) -> bool {
    matches!(name, "resource_version" | "lock_version" | "row_version")
}

/// Names of values that a server derives or manages when the request has none.
pub fn is_chosen(name: &str) -> bool {
    server_values::CHOSEN_NAMES.contains(&name)
        || is_lock_version(name)
        || is_stable(name) && !matches!(name, "url" | "metadata")
}

/// Names of text for people.
pub fn is_free_text(name: &str) -> bool {
    name.rsplit('_')
        .next()
        .is_some_and(|noun| values::FREE_TEXT_NOUNS.contains(&noun))
}

/// Whether a property carries the version that an update applies to.
pub fn is_version(wire: &str) -> bool {
    stamp::is_version(&wire.replace(|letter: char| !letter.is_ascii(), ""))
}
