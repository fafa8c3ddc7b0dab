//! The nouns of paths and schemas: which of them are resources, and how they are named.

/// Nouns for the record of something that happened once.
pub const EVENTS: [&str; 9] = [
    "action",
    "batch",
    "execution",
    "export",
    "import",
    "job",
    "payment",
    "run",
    "task",
];

/// Nouns for something that happened or that a user did, even where it can be edited.
pub const OCCURRENCES: [&str; 12] = [
    "execution",
    "feedback",
    "follower",
    "following",
    "invocation",
    "like",
    "reaction",
    "run",
    "star",
    "starred",
    "time",
    "vote",
];

/// Nouns for a job. The same noun may name a job's definition, which has an update and is a resource.
pub const JOBS: [&str; 12] = [
    "analysis",
    "build",
    "event",
    "export",
    "import",
    "job",
    "migration",
    "operation",
    "restore",
    "scan",
    "sync",
    "task",
];

/// Folded segments below which an API has its operations for debugging and tests.
pub const FOR_TESTS: &str = "debug dev mock sandbox simulate simulation test testhelpers testing";

/// Properties of the record of an event or a job.
pub const EVENT_FIELDS: [&str; 4] = ["status", "state", "phase", "timestamp"];

/// Nouns that mean little without their parent.
pub const DEPENDENT: [&str; 16] = [
    "alert",
    "backup",
    "comment",
    "config",
    "credential",
    "key",
    "member",
    "node",
    "permission",
    "record",
    "replica",
    "route",
    "rule",
    "snapshot",
    "token",
    "version",
];

/// Nouns that name a link already.
pub const LINKS: [&str; 9] = [
    "assignment",
    "association",
    "attachment",
    "binding",
    "collaborator",
    "follower",
    "link",
    "member",
    "membership",
];

/// The singulars of segments that only route a request: `apis`, `rest`, `sys`.
pub const ROUTES: [&str; 3] = ["api", "rest", "sy"];

/// Nouns of a parent that fit many objects.
pub const GENERIC_PARENTS: [&str; 3] = ["cluster", "instance", "check"];

/// Nouns that may only stand for the segment before them.
pub const PLACEHOLDERS: [&str; 4] = ["instance", "item", "entry", "object"];

/// Nouns that may only stand for the segment before them.
pub const PLACEHOLDERS_IN_GROUPS: [&str; 5] = ["entry", "instance", "item", "model", "object"];

/// Nouns that fit any object.
pub const GENERIC: [&str; 5] = ["data", "entry", "item", "object", "resource"];

/// Segments that hold the configuration of whatever precedes them.
pub const SETTINGS_SEGMENTS: [&str; 5] =
    ["config", "configuration", "preference", "settings", "setup"];

/// Segments below an item at which its own properties are written.
pub const OWN_PARTS: [&str; 9] = [
    "tune",
    "modify",
    "settings",
    "config",
    "configuration",
    "metadata",
    "properties",
    "attributes",
    "details",
];

/// Words after a noun that name no other object: `GetBucketInfo`, `WidgetService`.
pub const SUFFIXES: [&str; 6] = ["info", "detail", "details", "service", "api", "controller"];

/// Words beside a noun that are no part of an object's name.
pub const FILLERS: &str = "a add all an and api attach by create delete detail dto existing fetch find for from full \
    get id in info item list model namespaced new of on one or patch post put read register remove rep replace \
    request response retrieve schema set single specific the to update upsert view with write your";

/// Compounds that are one word, however a schema name capitalises them.
pub const COMPOUNDS: &str = "allowlist blacklist database dataset endpoint hostname namespace password ruleset \
    timezone username webauthn webhook whitelist workflow workspace";

/// Short and long spellings of a noun in the name of a type.
pub const TYPE_ABBREVIATIONS: [(&str, &str); 2] = [("org", "organization"), ("repo", "repository")];

/// Short and long spellings of a noun in the name of a property.
pub const FIELD_ABBREVIATIONS: [(&str, &str); 5] = [
    ("org", "organization"),
    ("org", "organisation"),
    ("repo", "repository"),
    ("env", "environment"),
    ("app", "application"),
];

/// Verbs with which a path segment begins a search.
pub const SEARCH_VERBS: &str = "fetch find get retrieve";

/// Further verbs of a search, which may also be nouns.
pub const SEARCH_VERBS_OR_NOUNS: &str = "filter list lookup query search";

/// Words that frameworks put into operation ids and schema names.
pub const FRAMEWORK_WORDS: &str = "collection controller entity resource";

/// Products whose names end like a plural.
pub const NO_PLURALS: &str = "jenkins nats postgres";
