//! Bytes → text: UTF-8, UTF-16 and UTF-32, detected as in section 5.2 of YAML 1.2.
//!
//! Legacy code pages are refused, because the bytes do not identify which one was used.

use super::unreadable;
use crate::diagnostic::Diagnostic;
use crate::source::FileType;

/// The text of the file `shown`.
pub fn decode(bytes: Vec<u8>, shown: &str) -> Result<String, Box<Diagnostic>> {
    if let Some(found) = FileType::of_bytes(&bytes) {
        return Err(unreadable(
            format!("`{shown}` is {}", found.name),
            found.help,
        ));
    }
    let (encoding, decoded) = match bytes[..] {
        [0xff, 0xfe, 0, 0, ..] | [1..=0x7f, 0, 0, 0, ..] => {
            ("UTF-32", utf_32(&bytes, u32::from_le_bytes))
        }
        [0, 0, 0xfe, 0xff, ..] | [0, 0, 0, 1..=0x7f, ..] => {
            ("UTF-32", utf_32(&bytes, u32::from_be_bytes))
        }
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => ("UTF-16", utf_16(&bytes, u16::from_le_bytes)),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => ("UTF-16", utf_16(&bytes, u16::from_be_bytes)),
        _ => ("UTF-8", utf_8(bytes)),
    };
    decoded.map_err(|valid| {
        let (line, column) = crate::diagnostic::line_and_column(&valid, valid.len());
        unreadable(
            format!("`{shown}` is not {encoding}: invalid byte at line {line}, column {column}"),
            "save the file as UTF-8, or convert it with `iconv -f ITS_ENCODING -t UTF-8`",
        )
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
    use super::decode;
    use proptest::prelude::*;

    #[test]
    fn invalid_bytes_are_located_and_binary_formats_named() {
        for (bytes, expected) in [
            (
                &b"a: 1\nb: caf\xe9\n"[..],
                "not UTF-8: invalid byte at line 2, column 7",
            ),
            (b"a\0\n\0b", "not UTF-16: invalid byte at line 2, column 1"),
            (b"\xfe\xff\xd8\0\0a", "not UTF-16"),
            (b"a\0\0\0\xff\xff\xff\xff", "not UTF-32"),
            (b"%PDF-1.7", "PDF"),
            (b"PK\x03\x04", "ZIP"),
            (b"\x1f\x8b\x08", "gzip"),
        ] {
            let error = decode(bytes.to_vec(), "f").expect_err(expected);
            assert!(error.message.contains(expected), "{}", error.message);
        }
    }

    proptest! {
        #![proptest_config(crate::source::tests::seeded())]

        #[test]
        fn every_unicode_encoding_round_trips(text in "\u{feff}?[a#]\\PC*") {
            let encoded: [Vec<u8>; 5] = [
                text.clone().into_bytes(),
                text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
                text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
                text.chars().map(u32::from).flat_map(u32::to_le_bytes).collect(),
                text.chars().map(u32::from).flat_map(u32::to_be_bytes).collect(),
            ];
            for bytes in encoded {
                prop_assert_eq!(decode(bytes, "f"), Ok(text.clone()));
            }
        }
    }
}
