//! Salted digests, by which private state recognises a secret without storing it.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::pbkdf2;
use ring::rand::{SecureRandom, SystemRandom};
use std::num::NonZeroU32;

const ALGORITHM: pbkdf2::Algorithm = pbkdf2::PBKDF2_HMAC_SHA256;
const HALF: usize = 16;
/// More people can read a state than may know the secret, and secrets can be short, so guessing has to be slow.
const ROUNDS: NonZeroU32 = NonZeroU32::new(20_000).unwrap();

/// A new salt and the digest with it, in base 64.
pub(crate) fn of(text: &str) -> Option<String> {
    let mut digest = [0; 2 * HALF];
    let (salt, rest) = digest.split_at_mut(HALF);
    SystemRandom::new().fill(salt).ok()?;
    pbkdf2::derive(ALGORITHM, ROUNDS, salt, text.as_bytes(), rest);
    Some(STANDARD.encode(digest))
}

pub(crate) fn is_valid(digest: &str) -> bool {
    STANDARD.decode(digest).is_ok()
}

pub(crate) fn matches(digest: &str, text: &str) -> bool {
    let bytes = STANDARD.decode(digest).unwrap_or_default();
    bytes.split_at_checked(HALF).is_some_and(|(salt, digest)| {
        pbkdf2::verify(ALGORITHM, ROUNDS, salt, text.as_bytes(), digest).is_ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_digest_is_of_its_value_alone_and_salted() {
        let digest = of("1234").unwrap();
        assert!(matches(&digest, "1234"));
        assert!(!matches(&digest, "1235"));
        assert!(!matches("", ""));
        assert!(!matches(&STANDARD.encode([0; HALF]), ""));
        assert_ne!(digest, of("1234").unwrap());
    }
}
