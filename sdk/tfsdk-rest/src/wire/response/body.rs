//! Parses the body of a response as JSON, and describes one that is not JSON without showing secrets.
//!
//! ```text
//! body                      result
//! only white space          no JSON
//! <html>Bad gateway…        an error that quotes its beginning
//! {"password": "hunter2",   an error that quotes nothing
//! ```

use crate::value::secrets::{Secrets, Shown};
use std::borrow::Cow;
use tfsdk::value::json::Json;
use tfsdk_conventions::text;

/// The most that an error shows in all, and of the body.
const MAX_ERROR_LENGTH: usize = 300;
const MAX_QUOTE_LENGTH: usize = 80;

/// The JSON of a body; `None` when there is none.
///
/// # Errors
/// Says what is there instead of JSON.
pub(crate) fn parse(body: &[u8], secrets: &Secrets) -> Result<Option<Json>, Shown> {
    let text = &*as_utf_8(body);
    if text.iter().all(u8::is_ascii_whitespace) {
        return Ok(None);
    }
    Json::parse_bytes(text).map(Some).map_err(|error| {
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
    Json::parse_bytes(&as_utf_8(body)).ok()
}

/// The body without a byte order mark. One that is no text stays as it is, so that a parser reports it.
pub(crate) fn as_utf_8(body: &[u8]) -> Cow<'_, [u8]> {
    match text::decode(body) {
        Ok(Cow::Borrowed(text)) => text.as_bytes().into(),
        Ok(Cow::Owned(text)) => text.into_bytes().into(),
        Err(_) => body.into(),
    }
}
