//! Recognises properties that the server sets, by their names: `created_at`, `etag`, `resource_version`.

use crate::model::Kind;
use crate::openapi::Schema;
use tfsdk_conventions::id;

/// Whether the server sets a property of this name once, at creation.
pub fn is_stable(name: &str) -> bool {
    const STABLE: [&str; 12] = [
        "created",
        "created_at",
        "created_on",
        "created_by",
        "creation_time",
        "creation_date",
        "date_created",
        "opened",
        "url",
        "self_link",
        "arn",
        "metadata",
    ];
    STABLE.contains(&name) || id::ASSIGNED.contains(&name) || name == "guid"
}

/// Whether the server sets this property on every change. An ambiguous name (`updated`) must be a `date-time`.
pub fn is_touched(name: &str, schema: &Schema, kind: &Kind) -> bool {
    const CERTAIN: [&str; 12] = [
        "updated_at",
        "updated_on",
        "modified_at",
        "modified_on",
        "last_modified_at",
        "last_modified_on",
        "last_updated_at",
        "last_updated_on",
        "date_modified",
        "date_updated",
        "etag",
        "e_tag",
    ];
    const OF_TIMES: [&str; 12] = [
        "updated",
        "modified",
        "changed",
        "changed_at",
        "last_modified",
        "last_updated",
        "last_changed",
        "update_time",
        "updated_time",
        "modified_time",
        "modification_date",
        "modification_time",
    ];
    let single = matches!(kind, Kind::String | Kind::Integer | Kind::Number);
    let is_time = schema.format == "date-time";
    single && (CERTAIN.contains(&name) || is_time && OF_TIMES.contains(&name))
}

/// Names of a version that an update sends back for optimistic locking.
pub fn is_lock_version(name: &str) -> bool {
    matches!(name, "resource_version" | "lock_version" | "row_version")
}

/// Names of values that a server derives or manages when the request has none.
pub fn is_chosen(name: &str) -> bool {
    const CHOSEN: [&str; 13] = [
        "name",
        "slug",
        "key",
        "code",
        "identifier",
        "namespace",
        "kind",
        "api_version",
        "version",
        "revision",
        "status",
        "state",
        "href",
    ];
    CHOSEN.contains(&name)
        || is_lock_version(name)
        || is_stable(name) && !matches!(name, "url" | "metadata")
}

/// Names of text for people.
pub fn is_free_text(name: &str) -> bool {
    const NOUNS: [&str; 12] = [
        "description",
        "comment",
        "comments",
        "note",
        "notes",
        "summary",
        "message",
        "text",
        "bio",
        "website",
        "homepage",
        "reason",
    ];
    name.rsplit('_')
        .next()
        .is_some_and(|noun| NOUNS.contains(&noun))
}

/// Folded names of properties that carry the version that an update applies to.
const VERSIONS: [&str; 8] = [
    "concurrencytoken",
    "etag",
    "fingerprint",
    "lockversion",
    "resourceversion",
    "revision",
    "rowversion",
    "version",
];

pub fn is_version(wire: &str) -> bool {
    let letters = wire.chars().filter(char::is_ascii_alphanumeric);
    let joined: String = letters.map(|letter| letter.to_ascii_lowercase()).collect();
    VERSIONS.contains(&joined.as_str())
}
