//! Values that the server rewrites, and whether they still mean the same. The provider's rules have no part in this table.

use super::server::Object;
use serde_json::{Value as Json, json};

/// The property that has them.
pub const GRADE: &str = "grade";
/// A reference, which the server expands.
pub const SHELF: &str = "shelf";

#[derive(Clone, Copy, Debug)]
pub struct Rewrite {
    pub sent: &'static str,
    pub stored: &'static str,
    pub keeps_meaning: bool,
}

impl Rewrite {
    /// Whether the server shows a value that is not the sent one, and no mask. In a document, it may also change the order
    /// or the letter case, or add a key.
    pub fn is_contradiction(self) -> bool {
        let accepted = [
            r#"["deny","allow"]"#,
            r#"{"user":"Ann"}"#,
            r#"{"a":1}"#,
            "plain",
        ];
        !accepted.contains(&self.sent)
    }
}

const fn rewrite(sent: &'static str, stored: &'static str, keeps_meaning: bool) -> Rewrite {
    Rewrite {
        sent,
        stored,
        keeps_meaning,
    }
}

pub const REWRITES: [Rewrite; 18] = [
    // Widened.
    rewrite("read", "read-write", false),
    rewrite("admin", "non-admin", false),
    // Suffixed.
    rewrite("prod", "prod-2", false),
    rewrite("example.com", "example.com.cdn.example", false),
    // Renumbered.
    rewrite("3.10", "3.1", false),
    rewrite("0755", "755", false),
    // Reordered.
    rewrite("0 5 * * *", "5 0 * * *", false),
    rewrite("deny all\nallow ann", "allow ann\ndeny all", false),
    rewrite(r#"["deny","allow"]"#, r#"["allow","deny"]"#, false),
    // Completed.
    rewrite(r#"{"a":1}"#, r#"{"a":1,"admin":true}"#, false),
    // In another case, where that counts.
    rewrite(r#"{"user":"Ann"}"#, r#"{"user":"ann"}"#, false),
    rewrite("https://a.example/Key", "https://a.example/key", false),
    // Obscured.
    rewrite("My Café!", "my-cafe", false),
    rewrite("plain", "****", false),
    rewrite("Room 5B", "room 5b", true),
    rewrite(r#"{"b": 1.0, "a": 2}"#, r#"{"a":2,"b":1}"#, true),
    rewrite("90m", "1h30m0s", true),
    rewrite("2030-01-01T01:00:00+01:00", "2030-01-01T00:00:00Z", true),
];

pub fn rewrite_of(sent: &Json) -> Option<Rewrite> {
    REWRITES.into_iter().find(|one| *sent == one.sent)
}

/// Rewrites the grade, and expands the reference. Its link counts before its id.
pub fn store(widget: &mut Object) {
    if let Some(one) = widget.get(GRADE).and_then(rewrite_of) {
        widget[GRADE] = json!(one.stored);
    }
    if let Some(shelf) = widget.get_mut(SHELF) {
        let mut names = ["url", "id"]
            .into_iter()
            .filter_map(|name| shelf[name].as_str());
        if let Some(id) = names
            .find(|one| !one.is_empty())
            .and_then(|one| one.rsplit('/').next())
        {
            *shelf = json!({"id": id, "url": format!("/shelves/{id}")});
        }
    }
}

/// Adds both properties to each schema of a widget.
pub fn describe(document: &mut Json) {
    let text = json!({"type": "string"});
    if document.get("keep_days").is_some() {
        document[SHELF] = json!({"type": "object", "properties": {"id": text, "url": text}});
        document[GRADE] = text;
    } else if let Some(members) = document.as_object_mut() {
        members.values_mut().for_each(describe);
    }
}
