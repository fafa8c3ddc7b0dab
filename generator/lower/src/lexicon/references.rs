//! The names of other objects, of their keys, and of the schemas that represent them.

/// Last words of a name such as `owner_id`, each with the properties of the expanded object that may hold the value.
pub const KEYS_BY_SUFFIX: [(&str, &[&str]); 12] = [
    ("id", &["id", "pk", "uuid", "uid"]),
    ("pk", &["pk", "id"]),
    ("uuid", &["uuid", "id"]),
    ("uid", &["uid", "id"]),
    ("slug", &["slug"]),
    ("name", &["name", "login", "username"]),
    ("login", &["login", "username"]),
    ("username", &["username", "login"]),
    ("key", &["key"]),
    ("code", &["code"]),
    ("email", &["email"]),
    ("url", &["url", "href", "self"]),
];

/// The properties to try when the name suggests none, best first.
pub const DEFAULT_KEYS: [&str; 12] = [
    "value", "raw", "id", "pk", "uuid", "slug", "login", "username", "name", "key", "code",
    "number",
];

/// Suffixes of an expanded copy: `owner_details` beside `owner`.
pub const COPY_SUFFIXES: [&str; 7] = [
    "details", "detail", "obj", "object", "objects", "info", "data",
];

/// Last words of values that are uploaded, and described by responses instead of returned.
pub const UPLOADED_CONTENTS: [&str; 9] = [
    "body",
    "cert",
    "certificate",
    "content",
    "data",
    "file",
    "key",
    "script",
    "text",
];

/// Names of related objects whose collection has another name.
pub const ROLES: [&str; 9] = [
    "account",
    "assignee",
    "author",
    "by",
    "creator",
    "organization",
    "owner",
    "parent",
    "user",
];

/// Links to an object's page for people.
pub const PAGE_LINKS: [&str; 3] = ["html_url", "web_url", "display_url"];

/// Words after the noun in the name of a referenced schema.
pub const TARGET_SCHEMA_SUFFIXES: &str = "base brief compact data detail dto entity info input item minimal model \
    object read ref reference request resource response schema short simple summary view write";

/// Words by which a schema's name distinguishes the representations of one object, as in `BriefSiteRequest`.
pub const REPRESENTATIONS: &str = "abridged base basic brief compact detail details dto full info link mini minimal \
    nested nullable read ref reference request response schema short simple summary writable";

/// Words that frameworks add to the names of unrelated schemas, as in `StatusEnum`.
pub const CLASS_SUFFIXES: &str = "enum serializer";

/// Words after the noun in the name of an object's own schema.
pub const OWN_SCHEMA_SUFFIXES: &str = "dto representation response";

/// Words in a schema name that only say which request or response it is for.
pub const MESSAGE_WORDS: &str =
    "body dto input param params patched payload post req request response schema writable";

/// Beside `client_secret` or `client_type`, `client_id` is a credential, or may be the id of any type.
pub const FOREIGN_KEY_SIBLINGS: [&str; 2] = ["secret", "type"];

/// The words before another service's name, as in "The ID of the token at Stripe".
pub const BEFORE_PROPER_NOUNS: [&str; 4] = ["at", "from", "in", "the"];
