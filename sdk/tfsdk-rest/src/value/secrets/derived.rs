//! Tells a new secret from a value that a server derives from the old one, such as its digest.

use base64::Engine;
use base64::prelude::{BASE64_STANDARD_NO_PAD, BASE64_URL_SAFE_NO_PAD};
use ring::digest::{SHA1_FOR_LEGACY_USE_ONLY, SHA256, SHA384, SHA512, digest};
use tfsdk::Value;

/// A shorter string could begin like a digest by chance.
const SHORTEST_FINGERPRINT: usize = 8;

/// Whether `returned` has the SHA digest of `secret` in hexadecimal digits or Base64, or is the start of those digits.
pub(crate) fn is_digest_of(returned: &str, secret: &str) -> bool {
    if returned.len() < SHORTEST_FINGERPRINT {
        return false;
    }
    let digits = returned.to_ascii_lowercase().replace(':', "");
    let algorithms = [&SHA1_FOR_LEGACY_USE_ONLY, &SHA256, &SHA384, &SHA512];
    algorithms.into_iter().any(|algorithm| {
        let bytes = digest(algorithm, secret.as_bytes());
        let hex = String::from_iter(bytes.as_ref().iter().map(|byte| format!("{byte:02x}")));
        digits.contains(&hex)
            || (digits.len() >= SHORTEST_FINGERPRINT && hex.starts_with(&digits))
            || returned.contains(&BASE64_STANDARD_NO_PAD.encode(bytes))
            || returned.contains(&BASE64_URL_SAFE_NO_PAD.encode(bytes))
    })
}

/// Whether the generator of `secret` could have made `returned`. A salted digest or a hint mostly has another length,
/// or only hexadecimal digits.
pub(crate) fn has_same_format(returned: &str, secret: &str) -> bool {
    const LENGTH_OF_WORDS: usize = 16;
    let is_hex = |text: &str| text.chars().all(|sign| sign.is_ascii_hexdigit());
    let longer = returned.len().max(secret.len());
    let has_similar_length =
        longer < LENGTH_OF_WORDS || returned.len().abs_diff(secret.len()) <= longer / 5;
    has_similar_length && is_hex(returned) == is_hex(secret)
}

/// Whether `returned` has the shape of a digest, and `secret` another. A salt makes the digest itself unknowable.
pub(crate) fn may_be_digest_of(secret: &Value, returned: &Value) -> bool {
    let texts = returned.as_str().zip(secret.as_str());
    texts.is_some_and(|(returned, secret)| {
        looks_like_digest(returned) && !has_same_format(returned, secret)
    })
}

/// Whether `text` has the length and the alphabet of an MD5 or SHA digest, in hexadecimal digits or Base64.
pub(crate) fn looks_like_digest(text: &str) -> bool {
    let is_hex = text.chars().all(|sign| sign.is_ascii_hexdigit());
    match text.len() {
        32 | 40 | 64 | 96 | 128 => is_hex,
        24 | 28 | 44 | 88 => text.ends_with('='),
        43 | 86 => {
            BASE64_STANDARD_NO_PAD.decode(text).is_ok()
                || BASE64_URL_SAFE_NO_PAD.decode(text).is_ok()
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_digest_is_recognised_in_each_spelling() {
        let sha1 = "a9993e364706816aba3e25717850c26c9cd0d89d";
        let in_base64 = "SHA256:ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=";
        for returned in [sha1, &sha1.to_uppercase(), &sha1[..12], in_base64] {
            assert!(is_digest_of(returned, "abc"), "{returned}");
            assert!(!is_digest_of(returned, "abd"), "{returned}");
        }
        assert!(!is_digest_of("::::::::", "abc"));
    }

    #[test]
    fn a_new_secret_has_the_format_of_the_old_one() {
        let secret = "kq7Zt2Lw9Xc4Vb8Nm1Hs6Jd3kq7Zt2Lw";
        assert!(has_same_format("Pz1Lq8Wm3Xk5Tb7Nc2Hv9Jd4Pz1Lq8Wm", secret));
        assert!(!has_same_format("900150983cd24fb0d6963f7d28e17f72", secret));
        assert!(!has_same_format("key-7", secret));
    }
}
