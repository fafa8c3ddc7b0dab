//! Recognises a credential by its form alone, whatever the name of its property.
//!
//! | Form | Example |
//! | --- | --- |
//! | An issuer's prefix, and a generated rest | `ghp_…`, `xoxb-…`, `AKIA…` |
//! | A prefix that calls it a key, and a generated rest | `acme_sk_live_…`, `pat-…` |
//! | A JSON Web Token | `eyJ….eyJ….…` |
//! | An HTTP authorization | `Bearer …` |
//! | A URL whose path has a generated segment | `https://hooks.example.com/services/T1/B2/…` |
//!
//! A generated text alone is none: ids, digests and public keys have that form too.

use crate::lexicon::secrets::{AWS_KEYS, ISSUERS, KEY_WORDS};

/// Generated parts of credentials have at least this many characters.
const SHORTEST: usize = 16;

/// Without an issuer's prefix, a generated part must be longer than the ids of most APIs, such as `key_2NNEqL2nrIRd…`.
const LONGER_THAN_IDS: usize = 30;

/// Whether `text` has a credential anywhere.
pub fn is_in(text: &str) -> bool {
    let mut tokens = text.split(|character| !is_of_token(character));
    tokens.any(is_token) || has_authorization(text) || has_secret_path(text)
}

fn is_of_token(character: char) -> bool {
    character.is_ascii_alphanumeric() || "_-.".contains(character)
}

fn is_token(token: &str) -> bool {
    token.len() > SHORTEST
        && (has_issuer(token) || is_aws_key(token) || is_called_key(token) || is_jwt(token))
}

fn has_issuer(token: &str) -> bool {
    let mut rests = ISSUERS
        .split(' ')
        .filter_map(|prefix| token.strip_prefix(prefix));
    rests.any(is_generated)
}

fn is_aws_key(token: &str) -> bool {
    let is_capital_or_digit = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
    let mut rests = AWS_KEYS
        .iter()
        .filter_map(|prefix| token.strip_prefix(prefix));
    rests.any(|rest| rest.len() == SHORTEST && rest.bytes().all(is_capital_or_digit))
}

fn is_called_key(token: &str) -> bool {
    let mut rest = parts(token).skip_while(|part| !KEY_WORDS.contains(part));
    match rest.next() {
        None => false,
        // Nothing else is called so, whatever its length.
        Some("sk" | "pat") => is_generated(&rest.collect::<Vec<_>>().join("-")),
        Some(_) => rest.any(|part| part.len() >= LONGER_THAN_IDS && is_generated(part)),
    }
}

/// The header and the claims are JSON objects in base 64.
fn is_jwt(token: &str) -> bool {
    let parts: Vec<_> = token.split('.').collect();
    matches!(parts[..], [header, claims, _, ..] if header.starts_with("eyJ") && claims.starts_with("eyJ"))
}

fn has_authorization(text: &str) -> bool {
    let words = text.split_whitespace();
    let mut pairs = words.clone().zip(words.skip(1));
    pairs.any(|(scheme, value)| matches!(scheme, "Bearer" | "Basic") && is_generated(value))
}

/// Whoever knows the URL of a webhook can call it. Elsewhere, a UUID or a hexadecimal segment is an id or a digest.
fn has_secret_path(text: &str) -> bool {
    let mut urls = text
        .split("://")
        .skip(1)
        .filter_map(|rest| rest.split([' ', '\n', '"', '?', '#']).next());
    urls.any(|url| {
        let is_webhook = url.contains("hook");
        let mut segments = url.split(['/', ':']).skip(1);
        segments.any(|segment| {
            if is_webhook {
                is_generated(segment) || is_uuid(segment)
            } else {
                !segment.contains('.') && has_long_mixed_part(segment)
            }
        })
    })
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
}

/// Whether `text` looks generated, unlike `production-cluster-eu1` or `DeploymentNotifications`.
fn is_generated(text: &str) -> bool {
    let has_digits_and_letters = |part: &str| {
        part.bytes().filter(u8::is_ascii_digit).count() > 1 && changes_of_class(part) > 3
    };
    let has_long_part =
        parts(text).any(|part| part.len() >= SHORTEST && has_digits_and_letters(part));
    // Base 64 for URLs has separators of its own.
    has_long_part || is_mixed(&parts(text).collect::<String>())
}

/// An id with a prefix, such as `org_2NNEqL2nrIRd…`, has none: its segment is more than the generated part.
fn has_long_mixed_part(segment: &str) -> bool {
    let has_prefix = segment
        .split_once('_')
        .is_some_and(|(prefix, _)| prefix.bytes().all(|byte| byte.is_ascii_lowercase()));
    !has_prefix && segment.len() >= 24 && is_mixed(&parts(segment).collect::<String>())
}

/// Random letters of both cases change their class at every second character, and words in camel case at every third.
fn is_mixed(text: &str) -> bool {
    text.len() >= SHORTEST
        && text.bytes().any(|byte| byte.is_ascii_uppercase())
        && text.bytes().any(|byte| byte.is_ascii_lowercase())
        && changes_of_class(text) * 5 >= text.len() * 2
}

/// How often a capital, a small letter or a digit follows another of the three.
fn changes_of_class(text: &str) -> usize {
    let class = |byte: u8| (byte.is_ascii_uppercase(), byte.is_ascii_digit());
    let neighbours = text.as_bytes().windows(2);
    neighbours
        .filter(|pair| class(pair[0]) != class(pair[1]))
        .count()
}

/// The runs of letters and digits.
fn parts(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_ascii_alphanumeric())
}
