//! Slugs: the letters and digits of a title, as in `my-cafe` for `My Café!`.

use std::collections::BTreeSet;
use tfsdk_conventions::fold;
use unicode_normalization::UnicodeNormalization as _;

/// Servers drop an accent, a letter outside ASCII or `&`, or spell it in at most this many letters.
const LONGEST_SPELLING: usize = 3;

/// Whether `slug` may have been made from `title`.
pub(crate) fn is_of(title: &str, slug: &str) -> bool {
    // `C` is no slug of `C++`, and `example.com` none of `*.example.com`.
    let has_words = title.contains(char::is_whitespace);
    let fits = |sign: char| match sign {
        '-' | '_' => true,
        '.' => has_words,
        _ => sign.is_alphanumeric() && (has_words || !sign.is_uppercase()),
    };
    slug.contains(char::is_alphabetic)
        && slug.chars().all(fits)
        && (fold(title) == fold(slug) || is_transliterated(title, &fold(slug)))
}

fn is_transliterated(title: &str, letters: &str) -> bool {
    let counts = |sign: &char| sign.is_ascii_alphanumeric() || !sign.is_ascii() || *sign == '&';
    let signs = Vec::from_iter(title.to_lowercase().nfkd().filter(counts));
    let fixed = signs.iter().filter(|sign| sign.is_ascii_alphanumeric());
    // A title in another script would match anything.
    if 2 * fixed.count() < signs.len() {
        return false;
    }
    let letters = letters.as_bytes();
    let mut ends = BTreeSet::from([0]);
    for sign in signs {
        let after = |at: usize| match sign.is_ascii_alphanumeric() {
            true if letters.get(at) == Some(&(sign as u8)) => at + 1..at + 2,
            true => 0..0,
            false => at..letters.len().min(at + LONGEST_SPELLING) + 1,
        };
        ends = ends.into_iter().flat_map(after).collect();
    }
    ends.contains(&letters.len())
}
