//! Splits names and sentences into lower-case ASCII words.

use super::one_word::is_inside;
use std::borrow::Cow;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The words of a spelling: `IPv4Address` → `ipv4`, `address`. `None` when it has letters that have
/// no accepted Latin spelling.
pub fn words(text: &str) -> Option<Vec<String>> {
    let text = ascii(text)?;
    let characters = text.as_bytes();
    let mut words = Vec::new();
    let mut finish = |word: &str| {
        if !word.is_empty() {
            words.push(word.to_ascii_lowercase());
        }
    };
    let mut start = 0;
    for (index, character) in characters.iter().enumerate() {
        if !character.is_ascii_alphanumeric() {
            finish(&text[start..index]);
            start = index + 1;
        } else if index > start && starts_word(characters, index) && !is_inside(characters, index) {
            finish(&text[start..index]);
            start = index;
        }
    }
    finish(&text[start..]);
    Some(words)
}

/// Whether a new word begins at an upper-case letter: after a small letter or a digit, or before a
/// small letter when an acronym ends (`HTTPServer`).
fn starts_word(characters: &[u8], index: usize) -> bool {
    let character = characters[index];
    if !character.is_ascii_uppercase() {
        return false;
    }
    let previous = characters[index - 1];
    if previous.is_ascii_lowercase() || previous.is_ascii_digit() {
        return true;
    }
    let next = characters.get(index + 1).copied().unwrap_or(b' ');
    previous.is_ascii_uppercase() && next.is_ascii_lowercase() && !ends_acronym(characters, index)
}

/// Whether the letters from `index` on are an acronym's small tail: the `Pv4` of `IPv4`, the `Ds`
/// of `IDs`.
fn ends_acronym(characters: &[u8], index: usize) -> bool {
    let after = |offset: usize| characters.get(index + offset).copied().unwrap_or(b' ');
    let version = after(1) == b'v' && after(2).is_ascii_digit();
    let many = after(1) == b's' && !after(2).is_ascii_lowercase();
    version || many
}

/// `text` in ASCII: without accents, with `ß` as `ss` and umlauts as two letters. `None` for other scripts.
fn ascii(text: &str) -> Option<Cow<'_, str>> {
    if text.is_ascii() {
        return Some(text.into());
    }
    let mut plain = String::with_capacity(text.len());
    for character in text.nfc() {
        if character.is_ascii() {
            plain.push(character);
        } else if let Some(letters) = ascii_spelling(character) {
            plain.push_str(letters);
        } else {
            let mut found = false;
            for part in std::iter::once(character).nfkd() {
                if part.is_ascii_alphanumeric() {
                    plain.push(part);
                    found = true;
                }
            }
            if !found {
                if character.is_alphanumeric() {
                    return None;
                }
                plain.push(' ');
            }
        }
    }
    Some(plain.into())
}

/// The text with the letters of other scripts in Latin ones. Word boundaries are preserved, and each
/// Chinese character is a word.
pub fn transliterated(text: &str) -> String {
    let has_lowercase = text.chars().any(char::is_lowercase);
    let mut latin = String::with_capacity(text.len());
    for character in text.nfc() {
        let is_letter = character.is_alphanumeric() || is_combining_mark(character);
        if character.is_ascii() || !is_letter || ascii_spelling(character).is_some() {
            latin.push(character);
            continue;
        }
        // Apostrophes for soft signs and the like would split the word.
        let mut letters = deunicode::deunicode_char(character)
            .unwrap_or(" ")
            .to_owned();
        letters.retain(|letter| letter.is_ascii_alphanumeric() || letter == ' ');
        if letters.ends_with(' ') {
            latin.push(' ');
        }
        if !(character.is_uppercase() && has_lowercase) {
            letters.make_ascii_lowercase();
        }
        latin.push_str(&letters);
    }
    latin
}

fn ascii_spelling(character: char) -> Option<&'static str> {
    Some(match character {
        'ä' | 'æ' => "ae",
        'Ä' | 'Æ' => "Ae",
        'ö' | 'ø' | 'œ' => "oe",
        'Ö' | 'Ø' | 'Œ' => "Oe",
        'ü' => "ue",
        'Ü' => "Ue",
        'ß' => "ss",
        'å' => "aa",
        'Å' => "Aa",
        'ł' => "l",
        'Ł' => "L",
        'đ' | 'ð' => "d",
        'Đ' | 'Ð' => "D",
        'þ' => "th",
        'Þ' => "Th",
        'ı' => "i",
        _ => return None,
    })
}
