//! Bodies that are a single value: text, or bytes that the configuration has in base64.

use crate::declaration::Whole;
use crate::failure::Failure;
use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::prelude::BASE64_STANDARD;
use bytes::Bytes;
use tfsdk::Value;

/// Accepts base 64 with and without its padding.
const LENIENT: GeneralPurpose = GeneralPurpose::new(
    &STANDARD,
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// The body for `value`; empty for null.
pub(super) fn bytes(whole: Whole, value: &Value) -> Result<Bytes, Failure> {
    let text = value.as_str().unwrap_or_default();
    match whole {
        Whole::Text(_) => Ok(Bytes::copy_from_slice(text.as_bytes())),
        Whole::Bytes(name) => decoded(name, text).map(Bytes::from),
    }
}

/// Decodes `text`, the base64 value of `name`.
pub(super) fn decoded(name: &str, text: &str) -> Result<Vec<u8>, Failure> {
    let text: String = text.split_ascii_whitespace().collect();
    LENIENT.decode(text).map_err(|_| {
        Failure::new(format!(
            "The value of `{name}` is not valid base64. Encode a file with filebase64(\"path\"), \
             or a string with base64encode(\"text\")."
        ))
    })
}

/// The attribute value for a raw response body.
///
/// # Errors
/// The body should be text, but is not UTF-8.
pub(crate) fn text(whole: Whole, body: &[u8]) -> Result<String, &'static str> {
    match whole {
        Whole::Text(_) => std::str::from_utf8(body)
            .map(str::to_owned)
            .or(Err("should be text, but is not UTF-8")),
        Whole::Bytes(_) => Ok(BASE64_STANDARD.encode(body)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn base_64_is_taken_as_people_write_it() {
        for text in ["/9g=", "/9g", " /9\ng= "] {
            assert_eq!(decoded("logo", text).unwrap(), b"\xff\xd8", "{text:?}");
        }
        for text in ["a", "ä", "/9g=x", "_-"] {
            assert!(decoded("logo", text).is_err(), "{text:?}");
        }
        assert!(text(Whole::Text("content"), b"\xff").is_err());
    }

    proptest! {
        #[test]
        fn bytes_come_back(body in prop::collection::vec(any::<u8>(), 0..50)) {
            let whole = Whole::Bytes("content");
            let value = Value::from(text(whole, &body).unwrap().as_str());
            prop_assert_eq!(bytes(whole, &value).unwrap(), body);
        }
    }
}
