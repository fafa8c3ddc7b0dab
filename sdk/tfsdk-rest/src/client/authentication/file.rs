//! Reads a token from a file.

use std::io::Read;
use tfsdk_conventions::text;

/// The size limit of a token.
pub(super) const LIMIT: u64 = 64 << 10;

/// The token in the file at `path`.
///
/// # Errors
/// Why there is none. The message never contains the file's content.
pub(super) fn read(path: &str) -> Result<String, String> {
    let wrong = |error: std::io::Error| format!("the file {path:?} cannot be read: {error}");
    // Opening a pipe waits for a writer.
    if !std::fs::metadata(path).map_err(wrong)?.is_file() {
        return Err(format!("{path:?} is not a regular file"));
    }
    let file = std::fs::File::open(path).map_err(wrong)?;
    let mut bytes = Vec::new();
    file.take(LIMIT + 1)
        .read_to_end(&mut bytes)
        .map_err(wrong)?;
    if bytes.len() as u64 > LIMIT {
        return Err(format!("the file {path:?} is too long to be a token"));
    }
    let text = text::decode(&bytes)
        .map_err(|_| format!("the file {path:?} cannot be read as text; save it as UTF-8"))?;
    match text.trim() {
        "" => Err(format!("the file {path:?} is empty")),
        token => Ok(token.to_owned()),
    }
}
