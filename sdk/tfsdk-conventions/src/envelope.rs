//! Names of properties that wrap an object, such as `data` in `{"data": {…}}`.

use crate::{fold, is_listed};

/// Names that a server may require around a request body, most common first.
pub const OF_REQUESTS: &[&str] = &["data", "item", "object", "payload", "resource"];

const METADATA: &str = "cursor _links links meta metadata actions errors messages success included \
    pagination warnings jsonapi";
const REPORT: &str = "status time took usage code message request_id requestId result_info \
    timestamp error";
const SHORT_REPORT: &str = "msg ok errno errcode errmsg errorcode errormessage errormsg traceid";

/// Whether a property of this name accompanies the object in an envelope.
pub fn is_metadata(name: &str) -> bool {
    is_listed(name, METADATA)
}

/// Whether a property of this name describes the request, if it is beside a `result`.
pub fn is_report(name: &str) -> bool {
    is_listed(name, REPORT)
}

/// The same for abbreviations, in any spelling.
pub fn is_short_report(name: &str) -> bool {
    is_listed(&fold(name), SHORT_REPORT)
}

/// Whether the name alone identifies an envelope in a document.
pub fn is_generic(name: &str) -> bool {
    matches!(name, "data" | "result" | "item" | "resource" | "response")
}

/// Whether a property of a response may hold the object's own id or links. Others, such as `owner`, hold other objects.
pub fn may_hold_id(name: &str) -> bool {
    is_generic(name) || is_listed(name, "object entity created metadata meta links self")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_searched_in_more_than_envelopes() {
        assert!(is_generic("data") && may_hold_id("data"));
        assert!(!is_generic("metadata") && may_hold_id("metadata"));
        assert!(!may_hold_id("owner"));
        assert!(is_metadata("_links") && is_report("requestId") && is_short_report("errMsg"));
    }
}
