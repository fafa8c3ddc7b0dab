//! The encodings and limits of the files that users write, for `gen` and for the tests of a generated crate.
//!
//! UTF-8, UTF-16 and UTF-32 are detected as in section 5.2 of YAML 1.2. Legacy code pages are refused, because the
//! bytes do not identify which one was used.

use std::fmt;

/// The size of the largest file.
pub const BYTES: u64 = 256 << 20;

const YAML_BRACKETS: usize = 5_000;

const MARK: char = '\u{feff}';

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding {
    bits: u8,
    is_big_endian: bool,
    /// Whether the file starts with a byte order mark.
    is_marked: bool,
}

impl Encoding {
    pub fn of(bytes: &[u8]) -> Self {
        let (bits, is_big_endian) = match bytes {
            [0xff, 0xfe, 0, 0, ..] | [1..=0x7f, 0, 0, 0, ..] => (32, false),
            [0, 0, 0xfe, 0xff, ..] | [0, 0, 0, 1..=0x7f, ..] => (32, true),
            [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => (16, false),
            [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => (16, true),
            _ => (8, false),
        };
        let marked = Self {
            bits,
            is_big_endian,
            is_marked: true,
        };
        Self {
            is_marked: bytes.starts_with(&marked.encode("")),
            ..marked
        }
    }

    /// The text, with its byte order mark.
    ///
    /// # Errors
    /// Its valid beginning.
    pub fn decode(self, bytes: Vec<u8>) -> Result<String, String> {
        match (self.bits, self.is_big_endian) {
            (32, false) => utf_32(&bytes, u32::from_le_bytes),
            (32, true) => utf_32(&bytes, u32::from_be_bytes),
            (16, false) => utf_16(&bytes, u16::from_le_bytes),
            (16, true) => utf_16(&bytes, u16::from_be_bytes),
            _ => utf_8(bytes),
        }
    }

    /// The bytes of `text`, which has no byte order mark.
    pub fn encode(self, text: &str) -> Vec<u8> {
        let text = String::from_iter(
            self.is_marked
                .then_some(MARK)
                .into_iter()
                .chain(text.chars()),
        );
        let points = text.chars().map(u32::from);
        match (self.bits, self.is_big_endian) {
            (32, false) => points.flat_map(u32::to_le_bytes).collect(),
            (32, true) => points.flat_map(u32::to_be_bytes).collect(),
            (16, false) => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            (16, true) => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            _ => text.as_bytes().to_vec(),
        }
    }
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "UTF-{}", self.bits)
    }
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
    let text = encoding.decode(bytes).map_err(|valid| {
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
        None => Ok(text.trim_start_matches(MARK).to_owned()),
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

/// The text, or its valid beginning.
type Decoded = Result<String, String>;

fn utf_8(bytes: Vec<u8>) -> Decoded {
    String::from_utf8(bytes).map_err(|error| {
        String::from_utf8_lossy(&error.as_bytes()[..error.utf8_error().valid_up_to()]).into_owned()
    })
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Decoded {
    let (units, rest) = bytes.as_chunks();
    collect(
        char::decode_utf16(units.iter().copied().map(unit)).map(Result::ok),
        rest,
    )
}

fn utf_32(bytes: &[u8], unit: fn([u8; 4]) -> u32) -> Decoded {
    let (units, rest) = bytes.as_chunks();
    collect(units.iter().copied().map(unit).map(char::from_u32), rest)
}

fn collect(characters: impl Iterator<Item = Option<char>>, rest: &[u8]) -> Decoded {
    let mut text = String::new();
    for character in characters {
        match character {
            Some(character) => text.push(character),
            None => return Err(text),
        }
    }
    if rest.is_empty() { Ok(text) } else { Err(text) }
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
