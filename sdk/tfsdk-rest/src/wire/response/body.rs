//! Parses the body of a response as JSON, and describes one that is not JSON without showing secrets.
//!
//! ```text
//! body                      result
//! only white space          no JSON
//! <html>Bad gateway…        an error that quotes its beginning
//! {"password": "hunter2",   an error that quotes nothing
//! ```

use crate::value::secrets::{Secrets, Shown};
use tfsdk::value::json::Json;

/// The most that an error shows in all, and of the body.
const MAX_ERROR_LENGTH: usize = 300;
const MAX_QUOTE_LENGTH: usize = 80;

/// The JSON of a body; `None` when there is none.
///
/// # Errors
/// Says what is there instead of JSON.
pub(crate) fn parse(body: &[u8], secrets: &Secrets) -> Result<Option<Json>, Shown> {
    let text = without_byte_order_mark(body);
    if text.iter().all(u8::is_ascii_whitespace) {
        return Ok(None);
    }
    Json::parse_bytes(body).map(Some).map_err(|error| {
        // Broken JSON may hold values that must not be shown.
        if matches!(text.trim_ascii_start().first(), Some(b'{' | b'[' | b'"')) {
            return secrets.shown(&format!("is {error}"), MAX_ERROR_LENGTH);
        }
        let beginning = secrets.shown(&String::from_utf8_lossy(text), MAX_QUOTE_LENGTH);
        secrets.shown(
            &format!("is {error}; it begins with: {beginning}"),
            MAX_ERROR_LENGTH,
        )
    })
}

/// The JSON of a body; `None` when it is empty or no JSON.
pub(crate) fn parse_quietly(body: &[u8]) -> Option<Json> {
    Json::parse_bytes(without_byte_order_mark(body)).ok()
}

fn without_byte_order_mark(body: &[u8]) -> &[u8] {
    body.strip_prefix(b"\xef\xbb\xbf").unwrap_or(body)
}
