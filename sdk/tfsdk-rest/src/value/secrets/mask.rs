//! Recognises the masks that an API returns instead of a secret, such as `********` or `sk-****1234`.

use super::may_be_secret;
use crate::declaration::{Attribute, Kind};
use crate::value::{enum_members, pointer};
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, is_listed, secret};

/// Whether `response` can be a mask of `secret`.
pub(crate) fn covers(response: &str, secret: &str) -> bool {
    if is_word(response) {
        return true;
    }
    let pieces = pieces(response);
    let [first, middle @ .., last] = pieces.as_slice() else {
        return false;
    };
    let inner = secret.strip_prefix(first);
    let Some(mut rest) = inner.and_then(|rest| rest.strip_suffix(last)) else {
        return false;
    };
    for piece in middle {
        let Some(place) = rest.find(piece) else {
            return false;
        };
        rest = &rest[place + piece.len()..];
    }
    true
}

/// Whether `text` looks like the mask of any secret.
pub(crate) fn is_mask(text: &str) -> bool {
    let is_cut = text.len() <= 24 && (text.contains("...") || text.contains('\u{2026}'));
    is_word(text) || is_cut || is_status(text) || pieces(text).len() > 1
}

/// Whether `text` only says whether there is a secret, as `is set` and `(not configured)` do.
fn is_status(text: &str) -> bool {
    let text = text
        .trim_matches(|sign| "<>[]()".contains(sign))
        .to_ascii_lowercase();
    let mut words = text.split([' ', '_', '-']).rev();
    words
        .next()
        .is_some_and(|last| is_listed(last, "configured set unchanged unset"))
        && words.all(|word| is_listed(word, "already is not"))
}

/// The length of the shortest password hash, that of `crypt`.
pub(crate) const SHORTEST_DIGEST: usize = 13;

/// Whether `text` looks like a password hash that names its scheme, as `$2b$…`, `{SSHA}…` and `pbkdf2_sha256$…` do.
pub(crate) fn is_hash(text: &str) -> bool {
    const SCHEMES: &str = "argon bcrypt crypt md pbkdf pkcs scram scrypt sha smd ssha";
    let parts = match text.strip_prefix('{') {
        Some(rest) => rest.split_once('}'),
        None => text.split_once('$'),
    };
    let has_scheme = parts.is_some_and(|(scheme, digest)| {
        let name = String::from_iter(scheme.chars().take_while(char::is_ascii_alphabetic));
        is_listed(&name.to_ascii_lowercase(), SCHEMES)
            && digest.len() >= SHORTEST_DIGEST
            && !digest.contains([' ', '{'])
    });
    has_scheme || text.starts_with('$') && text.matches('$').count() > 2
}

/// Whether `text` could be a digest by MD5, SHA-1 or SHA-2. So could many a real key.
pub(crate) fn is_digest(text: &str) -> bool {
    let digits = text.rsplit(':').next().unwrap_or_default();
    matches!(digits.len(), 32 | 40 | 64 | 96 | 128)
        && digits.chars().all(|sign| sign.is_ascii_hexdigit())
}

/// Whether `text` looks like a generated password, and like no mask or checksum.
pub(crate) fn is_random(text: &str) -> bool {
    let has = |class: fn(char) -> bool| text.contains(class);
    (8..=24).contains(&text.len())
        && has(char::is_numeric)
        && has(|sign| sign.is_alphabetic() && !sign.is_ascii_hexdigit())
        && !stands_in("password", text)
}

/// Whether `text` has a run of fillers and little else, as `xxxxxxxx1234` does.
pub(crate) fn is_crossed_out(text: &str) -> bool {
    const MOST_SHOWN: usize = 16;
    ["xxxx", "XXXX", "####"].into_iter().any(|run| {
        text.contains(run) && text.chars().filter(|sign| !run.contains(*sign)).count() <= MOST_SHOWN
    })
}

/// Whether `text`, which a read has for a secret, is not that secret.
pub(crate) fn is_stand_in(text: &str) -> bool {
    is_mask(text) || is_hash(text)
}

/// Whether `text` stands for a secret in any property. In one that is named like a secret, a hash, one repeated
/// character, or a word between symbols, such as `$encrypted$`, does too.
pub(crate) fn stands_in(name: &str, text: &str) -> bool {
    let word = text.trim_matches(|sign: char| !sign.is_alphanumeric());
    let is_enclosed = !text.starts_with(word)
        && !text.ends_with(word)
        && !word.contains(char::is_numeric)
        && word.len() <= 24
        && !text.contains('{');
    covers(text, "")
        || has_stars(text) && !without_scheme(text).contains(char::is_whitespace)
        || is_redaction(without_scheme(text))
        || has_masked_part(text)
        || is_secret_name(name)
            && (is_stand_in(text)
                || is_enclosed
                || is_crossed_out(without_scheme(text))
                || text.len() >= 3 && abbreviates(without_scheme(text), ""))
}

/// Whether a property, a header or a variable of this name, in any spelling, is likely a secret.
pub(crate) fn is_secret_name(name: &str) -> bool {
    let (mut snake_case, mut previous) = (String::new(), ' ');
    for sign in name.chars() {
        if sign.is_uppercase() && previous.is_lowercase() {
            snake_case.push('_');
        }
        snake_case.push(if sign.is_alphanumeric() {
            sign.to_ascii_lowercase()
        } else {
            '_'
        });
        previous = sign;
    }
    secret::is_likely(&snake_case)
}

/// The name that describes the property `name` of `object`: for the value of a pair such as a header, its key.
pub(crate) fn subject<'a>(object: &'a Json, name: &'a str) -> &'a str {
    // A variable may well be set to the hash of a password.
    let is_hashed = || object.get(name).and_then(Json::as_str).is_some_and(is_hash);
    if !name.eq_ignore_ascii_case("value") || is_hashed() {
        return name;
    }
    let properties = object.as_object().into_iter().flatten();
    let mut keys = properties.filter(|(other, _)| matches!(fold(other).as_str(), "name" | "key"));
    keys.find_map(|(_, key)| key.as_str()).unwrap_or(name)
}

/// Whether `text`, such as `[REDACTED]` or `****-####`, is taken as a value although it could be a mask: it is a word or has only
/// short runs of stars, and `name` is the property of a string among `attributes` that nothing ties to a secret.
pub(crate) fn is_plain_value(attributes: &[Attribute], name: &str, text: &str) -> bool {
    const MAY_HOLD_ANYTHING: &str = "code config content data key uri url value";
    let is_ornament =
        text.contains("***") && !text.contains("*****") && !text.contains(char::is_alphanumeric);
    (is_ornament || is_word(text) || is_redaction(text))
        && declares_openly(attributes, name, &|attribute| {
            let noun = attribute.name.rsplit('_').next().unwrap_or_default();
            matches!(attribute.kind, Kind::String)
                && !secret::is_conceivable(attribute.name)
                && !is_listed(noun, MAY_HOLD_ANYTHING)
        })
}

/// Whether the declaration shows that `text` is no mask in the property `name`, whatever it looks like.
pub(crate) fn is_declared_value(attributes: &[Attribute], name: &str, text: &str) -> bool {
    is_plain_value(attributes, name, text)
        || is_redaction(text)
            && declares_openly(attributes, name, &|attribute| {
                !enum_members(attribute).is_empty()
            })
}

/// Whether an attribute at any depth, outside all secrets, has the property `name` and `fits`.
fn declares_openly(
    attributes: &[Attribute],
    name: &str,
    fits: &dyn Fn(&Attribute) -> bool,
) -> bool {
    let mut open = attributes
        .iter()
        .filter(|attribute| attribute.returned && !may_be_secret(attribute));
    open.any(|attribute| {
        let place = pointer::of_attribute(attribute);
        let is_named = attribute.name == name || place.rsplit('/').next() == Some(name);
        is_named && fits(attribute) || declares_openly(attribute.kind.members(), name, fits)
    })
}

/// `REDACTED`, `__redacted__` or `[FILTERED]`. Unlike `HIDDEN`, these are hardly ever values.
fn is_redaction(text: &str) -> bool {
    let word = text.trim_matches(|sign: char| "_*$#<>[]()".contains(sign));
    let is_enclosed = !text.starts_with(word) && !text.ends_with(word);
    text == "REDACTED"
        || is_enclosed
            && is_listed(
                &word.to_ascii_lowercase(),
                "encrypted filtered masked redacted",
            )
}

/// Whether a URL or a connection string has a mask for its password, as in `db://app:xxxxx@host` or `user=a password=***`.
fn has_masked_part(text: &str) -> bool {
    let is_filler = |part: &str| {
        covers(part, "")
            || is_redaction(part)
            || part.len() >= 3 && part.chars().all(|sign| sign == 'x')
    };
    let password = || text.split_once("://")?.1.split_once('@')?.0.split_once(':');
    let mut settings = text
        .split([' ', '\n', ';', ',', '&', '?'])
        .filter_map(|part| part.split_once('='));
    password().is_some_and(|(_, password)| is_filler(password))
        || settings.any(|(name, value)| is_filler(value) && is_secret_name(name))
}

/// Whether a run of stars may hide a part of `text`. A word between two runs, as in `***SPAM***`, is only emphasised.
pub(crate) fn has_stars(text: &str) -> bool {
    let is_emphasis = matches!(pieces(text)[..], ["", word, ""] if word.chars().all(char::is_alphabetic) && !is_word(&format!("<{word}>")));
    text.contains("***") && !is_emphasis
}

/// The credentials in the value of an `Authorization` header, or any other `text` as it is.
fn without_scheme(text: &str) -> &str {
    let is_scheme = |word: &str| {
        matches!(
            word.to_ascii_lowercase().as_str(),
            "apikey" | "basic" | "bearer" | "token"
        )
    };
    match text.split_once(' ') {
        Some((word, credentials)) if is_scheme(word) => credentials,
        _ => text,
    }
}

/// `text` with `mask` for the password of each URL in it.
pub(crate) fn without_passwords(text: &str, mask: &str) -> String {
    let parts = text.split("://").enumerate().map(|(index, part)| {
        let authority = part.split(['/', '?', '#', ' ']).next().unwrap_or_default();
        match (authority.find(':'), authority.rfind('@')) {
            (Some(colon), Some(at)) if index > 0 && colon < at => {
                format!("{}{mask}{}", &part[..=colon], &part[at..])
            }
            _ => part.to_owned(),
        }
    });
    Vec::from_iter(parts).join("://")
}

/// Like [`covers`], and also for an ellipsis, a run of `x`, a bare word, or only the start or the end.
pub(crate) fn abbreviates(shown: &str, secret: &str) -> bool {
    let same =
        |left: &mut dyn Iterator<Item = char>, right: &mut dyn Iterator<Item = char>| -> usize {
            left.zip(right)
                .take_while(|(a, b)| a == b)
                .map(|(a, _)| a.len_utf8())
                .sum()
        };
    let rest = &shown[same(&mut shown.chars(), &mut secret.chars())..];
    let middle = &rest[..rest.len() - same(&mut rest.chars().rev(), &mut secret.chars().rev())];
    let is_filler = |one| "*xX.#-_ \u{2026}\u{2022}".contains(one);
    let hides = match middle.len() {
        0 => shown.len() < secret.len(),
        length => length >= 3 && middle.chars().all(is_filler),
    };
    let word = shown.trim_matches(|one: char| !one.is_alphanumeric());
    hides || covers(shown, secret) || is_word(&format!("<{word}>"))
}

/// The parts of `text` between runs of three or more mask characters; one part if there is no such run.
fn pieces(text: &str) -> Vec<&str> {
    const SHORTEST: usize = 3;
    let hides = |c: char| matches!(c, '*' | '\u{2022}' | '\u{25cf}');
    let mut pieces = Vec::new();
    let (mut start, mut rest) = (0, text);
    while let Some(place) = rest.find(hides) {
        let run = rest[place..].find(|c| !hides(c));
        let length = run.unwrap_or(rest.len() - place);
        let from = text.len() - rest.len() + place;
        if rest[place..place + length].chars().count() >= SHORTEST {
            pieces.push(&text[start..from]);
            start = from + length;
        }
        rest = &rest[place + length..];
    }
    pieces.push(&text[start..]);
    pieces
}

/// `<redacted>`, `[MASKED]`, `(hidden)`.
fn is_word(text: &str) -> bool {
    let inside = [('<', '>'), ('[', ']'), ('(', ')')]
        .into_iter()
        .find_map(|(open, close)| text.strip_prefix(open)?.strip_suffix(close));
    inside.is_some_and(|word| {
        let word = word.trim().to_ascii_lowercase();
        ["redacted", "masked", "hidden", "secret", "sensitive"].contains(&word.as_str())
    })
}

#[cfg(test)]
mod tests {
    use super::covers;
    use proptest::prelude::*;

    #[test]
    fn a_secret_may_lie_under_its_mask() {
        for (response, secret) in [
            ("***", "secret"),
            ("********", "s"),
            ("sk-****1234", "sk-abcd1234"),
            ("sk-***-***-9", "sk-a-b-9"),
            ("••••••••", "größe"),
            ("<redacted>", "x"),
            ("[Masked]", "x"),
        ] {
            assert!(covers(response, secret), "{response}");
        }
    }

    #[test]
    fn stars_in_a_plain_property_may_be_a_mask_or_a_value() {
        for mask in [
            "Bearer ********",
            "***REDACTED***",
            "sk-****1234",
            "Basic REDACTED",
            "db://a:xxxxx@host",
            "user=a password=***",
        ] {
            assert!(super::stands_in("value", mask), "{mask}");
        }
        for value in ["***SPAM***", "Hotel ****", "HIDDEN", "size=xxx"] {
            assert!(!super::stands_in("value", value), "{value}");
        }
    }

    #[test]
    fn other_texts_are_no_masks() {
        for (response, secret) in [
            ("other", "secret"),
            ("**", "secret"),
            ("", "secret"),
            ("redacted", "secret"),
            ("sk-****1234", "sk-abcd5678"),
            ("sk-****1234", "pk-abcd1234"),
            ("abc****cde", "abcde"),
            ("a***b***c", "ac"),
        ] {
            assert!(!covers(response, secret), "{response}");
        }
    }

    proptest! {
        #[test]
        fn any_secret_lies_under_stars(secret: String, shown in 0_usize..4, odd: String) {
            let start: String = secret.chars().take(shown).collect();
            let mask = format!("{start}*****");
            prop_assert!(covers(&mask, &secret) || start.contains('*'));
            covers(&odd, &secret);
        }
    }
}
