//! The names and phrases that show whether a value can change, and what its default is.

/// Phrases for a value that never changes.
pub const IMMUTABLE: [&str; 6] = [
    "immutable",
    "never change",
    "does not change",
    "will not change",
    "not allowed to change",
    "permanent id",
];

/// Phrases that cancel [`IMMUTABLE`].
pub const IMMUTABLE_HEDGES: [&str; 7] = [
    "not immutable",
    "whether",
    "unless",
    "until",
    "last changed",
    "last modified",
    "last updated",
];

/// First words of a sentence that applies only to some objects.
pub const CONDITION_STARTS: [&str; 6] = ["for", "if", "in", "on", "when", "with"];

/// Phrases for an id that an update cannot change.
pub const FIXED_ID: [&str; 5] = ["cannot", "can't", "can not", "must match", "ignored"];

/// Phrases for a name that an update cannot change.
pub const FIXED_NAME: [&str; 5] = ["cannot", "can't", "can not", "must match", "ignored"];

/// Phrases before the only value of a property.
pub const CONSTANT_STARTS: [&str; 5] = [
    "always",
    "always be",
    "always set to",
    "must be",
    "must be set to",
];

/// Phrases for a value with a default.
pub const HAS_DEFAULT: [&str; 7] = [
    "default",
    "if omitted",
    "if unset",
    "if not set",
    "if not specified",
    "if not provided",
    "if unspecified",
];

/// Phrases for a flag whose default is `true`.
pub const DEFAULTS_TO_TRUE: [&str; 7] = [
    "defaults to true",
    "default to true",
    "default is true",
    "default value is true",
    "default: true",
    "true by default",
    "enabled by default",
];

/// Last words in the names of text for people.
pub const FREE_TEXT_NOUNS: [&str; 12] = [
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

/// Last words of durations, and of enums whose members the document omits.
pub const CHOICE_NOUNS: [&str; 23] = [
    "algorithm",
    "branch",
    "class",
    "format",
    "interval",
    "language",
    "level",
    "locale",
    "method",
    "mode",
    "model",
    "period",
    "permission",
    "policy",
    "protocol",
    "role",
    "strategy",
    "style",
    "timeout",
    "timezone",
    "ttl",
    "type",
    "visibility",
];

/// Properties that name the type of their object.
pub const TYPE_TAGS: &str = "kind type odata_type";

/// Properties for the label of an enum that is read as `{value, label}`.
pub const ENUM_LABELS: [&str; 5] = ["label", "display", "display_name", "displayName", "name"];

/// Pairs of folded names for one value.
pub const SYNONYMS: [[&str; 2]; 3] = [
    ["username", "login"],
    ["email", "emailaddress"],
    ["description", "desc"],
];

/// Prefixes that a flag may have in one body and lack in another.
pub const FLAG_PREFIXES: [&str; 3] = ["is_", "has_", "enable_"];

/// The values that frameworks accept for a boolean.
pub const BOOLEAN_SPELLINGS: &str = "0 1 f false n no off on t true y yes";

/// Words that show that the label of a number is a sentence or a quantity, and no name.
pub const SENTENCE_WORDS: &str = "a an are if is means one that the this when which will";
