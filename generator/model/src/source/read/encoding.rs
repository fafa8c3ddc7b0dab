//! Decodes a file's bytes into text, and reports binary files and invalid encodings.

use super::unreadable;
use crate::diagnostic::Diagnostic;
use crate::source::FileType;
use tfsdk_conventions::text::{self, Encoding};

/// The text of the file `shown`.
pub fn decode(bytes: Vec<u8>, shown: &str) -> Result<String, Box<Diagnostic>> {
    if let Some(found) = FileType::of_bytes(&bytes) {
        return Err(unreadable(
            format!("`{shown}` is {}", found.name),
            found.help,
        ));
    }
    let encoding = Encoding::of(&bytes);
    text::decode(&bytes).map(String::from).map_err(|valid| {
        let (line, column) = crate::diagnostic::line_and_column(&valid, valid.len());
        unreadable(
            format!("`{shown}` is not {encoding}: invalid byte at line {line}, column {column}"),
            "save the file as UTF-8, or convert it with `iconv -f ITS_ENCODING -t UTF-8`",
        )
    })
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
            (b"a\0\n\0", "not UTF-8: invalid byte at line 1, column 2"),
            (b"\xfe\xff\xd8\0\0a", "not UTF-16"),
            (b"\xff\xfe\0\0a\0\0\0", "not UTF-16"),
            (b"\0\0\xfe\xff\0\0\0a", "not UTF-8"),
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
        fn each_encoding_round_trips(text in "[a#]\\PC*") {
            let marked = format!("\u{feff}{text}");
            let encoded: [Vec<u8>; 4] = [
                text.clone().into_bytes(),
                marked.clone().into_bytes(),
                marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
                marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            ];
            for bytes in encoded {
                prop_assert_eq!(&super::Encoding::of(&bytes).encode(&text), &bytes);
                prop_assert_eq!(decode(bytes, "f"), Ok(text.clone()));
            }
        }
    }
}
