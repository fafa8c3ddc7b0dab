//! The names and phrases of ids, and of the natural keys that stand in for them.

/// Properties that may identify a parent, best first.
pub const PARENT_KEYS: [&str; 4] = ["id", "uuid", "slug", "name"];

/// The usual words for the key of an object.
pub const USUAL_KEYS: [&str; 5] = ["id", "name", "key", "slug", "number"];

/// Further names of a computed id that configurations refer to.
pub const OTHER_IDS: &str = "gid sid slug";

/// Words of a key that the user chooses.
pub const NATURAL_KEY_WORDS: &str = "alias code name slug";

/// Formats of a key that the user chooses.
pub const NATURAL_KEY_FORMATS: &str = "email hostname ipv4 ipv6";

/// Arguments that may together identify a new object in a list.
pub const JOINT_KEY_NAMES: &str =
    "address alias display_name domain email host hostname label login title url username";

/// Stems of a name for people, such as `display_name`, which is no key.
pub const DISPLAY_NAME_STEMS: [&str; 6] = ["display", "first", "friendly", "full", "last", "user"];

/// Keys of a user that a parameter may take in place of the id.
pub const ALTERNATIVE_LOGINS: [&str; 3] = ["username", "email", "login"];

/// Nouns for a person, who is looked up by one of [`LOOKUP_LOGINS`].
pub const PERSON_NOUNS: [&str; 3] = ["user", "member", "account"];

/// The unique names of a person, best first.
pub const LOOKUP_LOGINS: [&str; 3] = ["username", "login", "email"];

/// Words beside the noun in the name of a new object's id.
pub const NEW_ID_WORDS: [&str; 3] = ["new", "created", "inserted"];

/// Words in the description of a scalar response that is no id.
pub const NOT_AN_ID: [&str; 4] = ["message", "status", "task", "job"];

/// Words that are skipped in the description of a parameter that may accept an id.
pub const ARTICLES: [&str; 5] = ["", "the", "a", "an", "its"];

/// Signs in a parameter's description that its slashes are encoded.
pub const ENCODING_STEMS: [&str; 3] = ["encod", "escap", "%2f"];
