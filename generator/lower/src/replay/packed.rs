//! Packs a model into one line of YAML, for the record of a release, which would otherwise repeat the lock.
//!
//! The value is the model's text, compressed with gzip and in Base64.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::read::{GzDecoder, GzEncoder};
use std::io::{self, Read as _};

const KEY: &str = "model_gzip: ";

/// No model is larger, and a small file can unpack to any size.
const MOST_BYTES: u64 = 1 << 29;

/// The line for the model `yaml`.
///
/// # Errors
/// None in practice: the compression works in memory.
pub fn pack(yaml: &str) -> io::Result<String> {
    let mut compressed = Vec::new();
    GzEncoder::new(yaml.as_bytes(), Compression::best()).read_to_end(&mut compressed)?;
    Ok(format!("{KEY}{}\n", STANDARD.encode(compressed)))
}

/// The model that a line of `text` has. `None` if there is no such line.
///
/// # Errors
/// The line is damaged.
pub fn unpack(text: &str) -> io::Result<Option<String>> {
    let Some(value) = text.lines().find_map(|line| line.strip_prefix(KEY)) else {
        return Ok(None);
    };
    let compressed = STANDARD
        .decode(value.trim())
        .map_err(|error| io::Error::other(error.to_string()))?;
    let mut decoder = GzDecoder::new(compressed.as_slice()).take(MOST_BYTES);
    let yaml = io::read_to_string(&mut decoder)?;
    if decoder.limit() == 0 {
        return Err(io::Error::other("the model is too large"));
    }
    Ok(Some(yaml))
}

#[cfg(test)]
mod tests {
    use super::{KEY, pack, unpack};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_model_is_unpacked_whole_or_not_at_all(yaml in "(?s).{1,200}", cut in any::<prop::sample::Index>()) {
            let line = pack(&yaml).expect("packed");
            prop_assert_eq!(line.lines().count(), 1);
            prop_assert_eq!(unpack(&line).expect("intact"), Some(yaml));
            let length = KEY.len() + cut.index(line.trim_end().len() - KEY.len());
            prop_assert!(unpack(&line[..length]).is_err());
        }
    }
}
