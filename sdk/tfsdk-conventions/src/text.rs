//! The encodings of the files that users write and of responses, and the limits of those files.
//!
//! Text is UTF-8, or UTF-16 with a byte order mark. Other encodings are refused, because the bytes do not identify them.

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE};
use std::borrow::Cow;
use std::fmt;

/// The size of the largest file.
pub const BYTES: u64 = 256 << 20;

const YAML_BRACKETS: usize = 5_000;

/// The encoding that a byte order mark names; `None` for UTF-8 without one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding(Option<&'static encoding_rs::Encoding>);

impl Encoding {
    pub fn of(bytes: &[u8]) -> Self {
        Self(encoding_rs::Encoding::for_bom(bytes).map(|(encoding, _)| encoding))
    }

    /// The bytes of `text`, which has no byte order mark. `encoding_rs` writes no UTF-16.
    pub fn encode(self, text: &str) -> Vec<u8> {
        let marked = format!("\u{feff}{text}");
        let units = marked.encode_utf16();
        match self.0 {
            None => text.into(),
            Some(own) if own == UTF_16LE => units.flat_map(u16::to_le_bytes).collect(),
            Some(own) if own == UTF_16BE => units.flat_map(u16::to_be_bytes).collect(),
            Some(_) => marked.into(),
        }
    }
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.unwrap_or(UTF_8).name())
    }
}

/// The text in `bytes`, without a byte order mark.
///
/// # Errors
/// Its valid beginning.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, String> {
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    // UTF-32, and UTF-16 without a mark, decode to text with a NUL after or before each letter.
    let is_wider = text.chars().take(2).any(|sign| sign == '\0');
    if !is_malformed && !is_wider {
        return Ok(text);
    }
    let mut valid = text.split(['\0', char::REPLACEMENT_CHARACTER]);
    Err(valid.next().unwrap_or_default().to_owned())
}

/// Like [`decode`], with a replacement character for each invalid byte.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode(bytes).0
}

/// The text of a YAML file, for a reader without diagnostics of its own.
///
/// # Errors
/// Why it must not be parsed, and the fix.
pub fn of_yaml(bytes: Vec<u8>) -> Result<String, String> {
    if bytes.len() as u64 > BYTES {
        return Err(format!("it is larger than {} MB; shorten it", BYTES >> 20));
    }
    let line = |before: &str| before.matches('\n').count() + 1;
    let encoding = Encoding::of(&bytes);
    let text = decode(&bytes).map_err(|valid| {
        format!(
            "line {} is not {encoding}; save the file as UTF-8",
            line(&valid)
        )
    })?;
    match excess_yaml_bracket(&text) {
        Some(offset) => Err(format!(
            "more than {YAML_BRACKETS} brackets are open in line {}; close them",
            line(&text[..offset])
        )),
        None => Ok(text.into_owned()),
    }
}

/// The offset of the first bracket beyond the limit. The YAML parser's time is quadratic in their
/// nesting; no document nests so deep, even when brackets in prose are counted.
pub fn excess_yaml_bracket(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    text.bytes().position(|byte| {
        match byte {
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth > YAML_BRACKETS
    })
}

#[cfg(test)]
mod tests {
    use super::of_yaml;

    #[test]
    fn yaml_is_decoded_and_bounded() {
        let wide = "\u{feff}a: ä".encode_utf16().flat_map(u16::to_le_bytes);
        assert_eq!(of_yaml(wide.collect()).as_deref(), Ok("a: ä"));
        assert!(
            of_yaml(b"a: 1\nb: \xe9".to_vec())
                .unwrap_err()
                .contains("line 2 is not UTF-8")
        );
        assert!(
            of_yaml(vec![b'['; 100_000])
                .unwrap_err()
                .contains("brackets are open")
        );
    }
}
