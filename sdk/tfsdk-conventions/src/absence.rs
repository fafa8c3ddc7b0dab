//! Phrases by which an error says that an object does not exist, in lower case. The lists differ in what a wrong match costs.

/// Phrases that follow their subject, and that the runtime may quote in a suggested `gone`.
pub const AFTER_SUBJECT: &[&str] = &[
    "not found",
    "notfound",
    "not_found",
    "does not exist",
    "doesn't exist",
];
/// The same, before their subject.
pub const BEFORE_SUBJECT: &[&str] = &["no such", "could not find"];
/// Phrases that show absence to the runtime, in a message that also has the object's id.
pub const WITH_ID: &[&str] = &[
    "not found",
    "not exist",
    "doesn't exist",
    "no such",
    "could not find",
];
/// Phrases from which the live test derives a `gone`, once it has deleted the object itself.
pub const AFTER_DELETE: &[&str] = &[
    "not found",
    "not exist",
    "n't exist",
    "no such",
    "not find",
    "unknown ",
];
/// The same for an error code, [folded](crate::fold).
pub const IN_CODES: &[&str] = &["notfound", "nosuch", "notexist"];
/// Phrases by which the live test takes one of its own objects for gone.
pub const OF_TEST_OBJECTS: &[&str] = &[
    "not found",
    "notfound",
    "not_found",
    "not exist",
    "no such",
    "unknown",
];
