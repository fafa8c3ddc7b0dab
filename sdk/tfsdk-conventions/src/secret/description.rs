//! Detects from an attribute's description that it is a secret: by a phrase such as "keep it secret", or because the
//! description begins by naming one, as "The API key for…" does.

use crate::is_listed;

/// Phrases that mark a secret wherever they appear.
const PHRASES: &[&str] = &[
    "keep it secret",
    "kept secret",
    "is sensitive",
    "sensitive data",
    "sensitive information",
    "sensitive value",
    "confidential",
];

/// Nouns for secrets.
const NOUNS: &[&str] = &[
    "access key",
    "access token",
    "api key",
    "api token",
    "auth token",
    "bearer token",
    "credential",
    "credentials",
    "encryption key",
    "passcode",
    "passphrase",
    "password",
    "private key",
    "secret",
    "secret key",
    "shared key",
    "signing key",
];

/// Words that end the description's first noun phrase.
const AFTER: &str = "as at by can chosen for from generated given if in is must needed of on or \
    required sent that to used when which will with";

/// First words of descriptions of a flag or an action.
const NO_NAMES: &str = "disable enable if indicates reset validate when whether";

/// Last words of attribute names that only refer to a secret.
const POINTERS: &str = "arn hint id name path policy ref type version";

/// Whether the `description` of the attribute `name` calls it a secret.
pub fn is_described(name: &str, description: &str) -> bool {
    let description = description.to_lowercase();
    if PHRASES.iter().any(|phrase| description.contains(phrase)) {
        return true;
    }
    let last = name.rsplit('_').next().unwrap_or_default();
    if is_listed(last, POINTERS) {
        return false;
    }
    let ends = |c: char| matches!(c, '.' | ',' | ';' | ':' | '(' | '\n' | '!' | '?');
    let sentence = description
        .trim_start()
        .split(ends)
        .next()
        .unwrap_or_default();
    let words: Vec<&str> = sentence
        .split_whitespace()
        .take_while(|word| !is_listed(word, AFTER))
        .collect();
    if words
        .first()
        .is_some_and(|first| is_listed(first, NO_NAMES))
    {
        return false;
    }
    let subject = words.join(" ");
    let subject = subject.trim_matches(|c: char| !c.is_alphanumeric());
    NOUNS.iter().any(|noun| {
        let rest = subject.strip_suffix(noun);
        rest.is_some_and(|rest| rest.is_empty() || rest.ends_with([' ', '-', '/']))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_thing_named_tells() {
        for description in [
            "Secret used for signing.",
            "Private key in PEM",
            "Password",
            "Optional predefined secret, chosen by the server otherwise",
            "The user's new password.",
            "Client secret of the OAuth application",
            "**Password** for the user",
            "A one-time password that is sent once",
            "Base64-encoded private key (PKCS#8)",
            "Text to store. Keep it secret.",
        ] {
            assert!(is_described("value", description), "{description}");
        }
        for description in [
            "Name of the secret",
            "Secret name",
            "Whether the user must set a password",
            "Validate the password strength.",
            "Password policy",
            "Days until the password expires",
            "Reset password",
            "Public key of the host",
            "Secretary",
            "",
        ] {
            assert!(!is_described("value", description), "{description}");
        }
        assert!(!is_described("secret_id", "The secret to use"));
    }
}
