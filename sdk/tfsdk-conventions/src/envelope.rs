//! Names of properties that wrap an object, such as `data` in `{"data": {…}}`.

/// Names that a server may require around a request body, most common first.
pub const OF_REQUESTS: &[&str] = &["data", "item", "object", "payload", "resource"];

/// Whether the name alone identifies an envelope in a document.
pub fn is_generic(name: &str) -> bool {
    matches!(name, "data" | "result" | "item" | "resource" | "response")
}

/// Whether a property of a response may hold the object's own id or links. Others, such as `owner`, hold other objects.
pub fn may_hold_id(name: &str) -> bool {
    is_generic(name) || crate::is_listed(name, "object entity created metadata meta links self")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_searched_in_more_than_envelopes() {
        assert!(is_generic("data") && may_hold_id("data"));
        assert!(!is_generic("metadata") && may_hold_id("metadata"));
        assert!(!may_hold_id("owner"));
    }
}
