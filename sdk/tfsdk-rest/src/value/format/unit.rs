//! Letter case matters in a unit, where `500m` is not `500M`, and in a regular expression, where `\d` is not `\D`.

/// `text` in lower case, except for the units of its numbers. A string with a character class stays as it is.
pub(crate) fn lowercase_outside_units(text: &str) -> String {
    if has_character_class(text) {
        return text.to_owned();
    }
    let mut folded = String::with_capacity(text.len());
    let mut follows_number = false;
    let has_words = text
        .split(|sign: char| !sign.is_alphanumeric())
        .any(|word| word.len() > 1 && word.chars().all(char::is_alphabetic));
    for piece in text.split_inclusive(|sign: char| !sign.is_alphanumeric()) {
        let word = piece.trim_end_matches(|sign: char| !sign.is_alphanumeric());
        let amount = word.trim_end_matches(char::is_alphabetic);
        let has_amount = match amount {
            "" => follows_number,
            _ if has_words && is_label(word, &folded) => false,
            _ => amount.starts_with(char::is_numeric) && !is_hexadecimal(word, &folded),
        };
        match has_amount && is_unit(&word[amount.len()..]) {
            true => folded.extend([&amount.to_lowercase(), &piece[amount.len()..]]),
            false => folded.push_str(&piece.to_lowercase()),
        }
        follows_number = word.parse::<u64>().is_ok() && piece.ends_with(' ');
    }
    folded
}

/// A range of letters in brackets, or an escape such as `\d` or `\p{`. One before a word is part of a Windows path.
fn has_character_class(text: &str) -> bool {
    let is_range = |signs: &[u8]| matches!(signs, [from, b'-', to] if from.is_ascii_alphabetic() && to.is_ascii_alphabetic() && from < to);
    let opened = text.split('[').skip(1);
    let mut bracketed = opened.filter_map(|rest| rest.split_once(']'));
    let mut escapes = text.split('\\').skip(1).map(str::to_ascii_lowercase);
    bracketed.any(|(inside, _)| inside.as_bytes().windows(3).any(is_range))
        || escapes.any(|rest| {
            let after = rest.strip_prefix(['b', 'd', 's', 'w', 'p']);
            after.is_some_and(|after| !after.starts_with(char::is_alphabetic))
        })
}

/// `5B` in `Room 5B`: an integer with one letter, which no `=` or `:` assigns. `m` and `M` are both common prefixes.
fn is_label(word: &str, before: &str) -> bool {
    let letter = word.trim_start_matches(char::is_numeric);
    letter.len() == 1
        && !letter.eq_ignore_ascii_case("m")
        && !before.ends_with('.')
        && !before
            .trim_end_matches([' ', '"', '\''])
            .ends_with(['=', ':'])
}

/// A digest, a colour or a byte of a fingerprint that happens to end in `b`.
fn is_hexadecimal(word: &str, before: &str) -> bool {
    word.chars().all(|digit| digit.is_ascii_hexdigit())
        && (word.matches(char::is_alphabetic).count() > 1
            || before.ends_with('#')
            || word.len() == 2 && before.ends_with(':'))
}

fn is_unit(letters: &str) -> bool {
    const BASES: [&str; 13] = [
        "", "b", "bit", "bits", "bps", "byte", "bytes", "hz", "s", "w", "wh", "v", "a",
    ];
    let lower = letters.to_lowercase();
    let base = lower.strip_prefix(['n', 'u', 'm', 'k', 'g', 't', 'p']);
    let base = base.map(|rest| rest.strip_prefix('i').unwrap_or(rest));
    base.is_some_and(|base| BASES.contains(&base)) || matches!(&*lower, "b" | "bps")
}
