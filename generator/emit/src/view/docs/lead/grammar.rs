//! Chooses English articles and plurals for the generated sentences of registry pages.

use crate::naming;

/// `words` with the last one in the plural.
pub fn plural(words: &str) -> String {
    inflected(words, |word| naming::plural(&naming::singular(word)))
}

/// Changes the end of the last word, and keeps its capitals.
pub fn inflected(words: &str, inflect: impl Fn(&str) -> String) -> String {
    let start = words.rfind([' ', '-']).map_or(0, |at| at + 1);
    let lower = words[start..].to_ascii_lowercase();
    let changed = inflect(&lower);
    let same = lower
        .bytes()
        .zip(changed.bytes())
        .take_while(|(a, b)| a == b)
        .count();
    match words.ends_with(|one: char| one.is_ascii_uppercase()) && same < lower.len() {
        true => words.to_owned(),
        false => [
            words.get(..start + same).unwrap_or(words),
            changed.get(same..).unwrap_or_default(),
        ]
        .concat(),
    }
}

pub fn with_article(words: &str, is_one_of_many: bool) -> String {
    match is_one_of_many && inflected(words, naming::singular) == words {
        true => indefinite(words),
        false => format!("the {words}"),
    }
}

/// `a key`, `an SSH key`, `a user`.
pub fn indefinite(words: &str) -> String {
    let lower = words.to_ascii_lowercase();
    let is_vowel = |at: usize| {
        lower
            .as_bytes()
            .get(at)
            .is_some_and(|one| b"aeiou".contains(one))
    };
    // `SAML` and `SCIM` are words, whereas `LDAP` and `S3` are spelled out.
    let is_word = words.as_bytes().get(1).is_some_and(u8::is_ascii_lowercase)
        || words.find(' ').unwrap_or(words.len()) > 2
            && (is_vowel(1) && !is_vowel(0) || lower.starts_with("sci"));
    let sounds_like_you = ["eu", "uni", "us", "ut", "uu", "ur", "one"]
        .iter()
        .any(|one| lower.starts_with(one));
    let begins_with_vowel = match is_word {
        true => is_vowel(0) && !sounds_like_you,
        false => lower.starts_with(|one| "aefhilmnorsx".contains(one)),
    };
    format!("{} {words}", if begins_with_vowel { "an" } else { "a" })
}

#[test]
fn the_article_follows_the_sound() {
    for phrase in [
        "an SSH key",
        "a SAML source",
        "a SCIM user",
        "an LDAP user",
        "an mTLS key",
        "an R2 bucket",
        "a URL",
        "a user",
        "an app",
        "an IP",
        "a VLAN",
        "an OAuth client",
    ] {
        let (_, words) = phrase.split_once(' ').expect("an article");
        assert_eq!(indefinite(words), phrase);
    }
}

/// Splits text into lower-case, singular words.
pub fn stems(text: &str) -> Vec<String> {
    let ascii = text.replace(|one: char| !one.is_ascii(), " ");
    let words = naming::words(&ascii).unwrap_or_default();
    words.iter().map(|word| naming::singular(word)).collect()
}
