//! The phrases that show what a create does if its object exists. `writes` has further ones.

/// Phrases of a create that may return an existing object.
pub const RETURNS_EXISTING: [&str; 6] = [
    "upsert",
    "get or create",
    "find or create",
    "create or get",
    "create or update",
    "the existing",
];

/// Phrases by which a 200 beside a 201 reports an object that existed.
pub const REPORTS_EXISTING: [&str; 7] = [
    "already",
    "exist",
    "duplicate",
    "reused",
    "unchanged",
    "updated",
    "replaced",
];

/// Phrases of a write by id that may also create its object.
pub const MAY_CREATE: [&str; 7] = [
    "or create",
    "create or",
    "creates or",
    "not exist",
    "n't exist",
    "creates a",
    "create a",
];

/// Words that negate an offer to create or update.
pub const OFFER_NEGATIONS: [&str; 4] = ["not", "no", "never", "t"];

/// Verbs for updating the existing object.
pub const UPDATE_STEMS: [&str; 3] = ["updat", "replac", "overwrit"];

/// Words that cancel [`UPDATE_STEMS`].
pub const UPDATE_HEDGES: [&str; 6] = ["fail", "error", "reject", "conflict", "never", "cannot"];

/// Words that negate a sentence about updating. `t` ends "doesn't".
pub const UPDATE_NEGATIONS: [&str; 3] = ["not", "no", "t"];

/// Words for refusing an existing object.
pub const REFUSALS: [&str; 4] = ["fail", "error", "conflict", "rejected"];

/// Words that negate [`REFUSALS`].
pub const REFUSAL_NEGATIONS: [&str; 3] = ["not", "no", "t"];

/// The words of an error's description that gives no cause.
pub const BARE_CONFLICT: &str = "409 conflict error http response";

/// Words that, with "already", report that a key is in use.
pub const TAKEN: &str = "taken used use present created registered";

/// Words that negate such a report.
pub const TAKEN_NEGATIONS: &str = "not no t non";

/// Phrases after which a sentence names the values by which an upsert finds its object.
pub const BEFORE_KEYS: [&str; 9] = [
    "identified by ",
    "keyed by ",
    "keyed on ",
    "matched by ",
    "matched on ",
    "the same ",
    "unique by ",
    "upserted by ",
    "upserted on ",
];
