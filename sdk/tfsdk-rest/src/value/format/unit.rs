//! Letter case matters in a unit: `500m` is not `500M`, and `1Gb` is not `1GB`.

/// `text` in lower case, except for the units of its numbers.
pub(crate) fn lowercase_outside_units(text: &str) -> String {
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
