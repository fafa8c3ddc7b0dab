//! Finds in a description the text that must precede a key in its header, such as `Token `.

use crate::lexicon::has_phrase;
use crate::prose;
use tfsdk_conventions::is_listed;

const QUOTES: [char; 6] = ['"', '\'', '`', '*', '“', '”'];
/// They are recognised without quotes.
const COMMON_SCHEMES: &str = "Api-Key ApiKey Bearer SSWS Token";
const DEMANDS: &[&str] = &[
    "prefix",
    "prepend",
    "preced",
    "followed by",
    "the word",
    "a space",
    "[space]",
    "start with",
    "begin with",
];
const DENIALS: &[&str] = &[
    "without the",
    "without a",
    "no prefix",
    "do not",
    "don't",
    "no need",
    "not required",
    "automatically",
];
/// A longer word may be a key.
const LONGEST: usize = 20;

/// The prefixes that the description of a security scheme names, the likeliest first.
pub fn demanded(description: &str, header: &str) -> Vec<String> {
    let mut found = in_header_lines(description, header);
    for sentence in affirmative_sentences(description) {
        let words = Vec::from_iter(sentence.split(' '));
        let is_demand = has_phrase(&sentence, DEMANDS);
        for (index, word) in words.iter().enumerate() {
            let Some(scheme) = scheme(word).filter(|scheme| !scheme.eq_ignore_ascii_case(header))
            else {
                continue;
            };
            let next = words.get(index + 1).copied().unwrap_or_default();
            let (is_common, is_quoted) =
                (is_listed(scheme, COMMON_SCHEMES), word.starts_with(QUOTES));
            let is_template =
                (is_common || is_quoted) && word.ends_with(scheme) && is_placeholder(next);
            let is_quoted_alone =
                is_quoted && (!word.ends_with(scheme) || next.starts_with(QUOTES));
            let is_named = is_quoted_alone
                || is_common && index > 0
                || words[..index].ends_with(&["the", "word"]);
            let is_bearer = scheme == "Bearer" && header.eq_ignore_ascii_case("authorization");
            if is_template {
                found.push(prefix(scheme, next));
            } else if is_demand && is_named || is_bearer {
                found.push(prefix(scheme, ""));
            }
        }
    }
    found
}

/// Those of lines such as `Authorization: Token <key>`.
pub fn in_header_lines(description: &str, header: &str) -> Vec<String> {
    let start = format!("{header}:");
    let mut found = Vec::new();
    for sentence in affirmative_sentences(description) {
        for words in Vec::from_iter(sentence.split(' ')).windows(3) {
            if words[0].replace(QUOTES, "").eq_ignore_ascii_case(&start)
                && let Some(scheme) = scheme(words[1]).filter(|scheme| words[1].ends_with(*scheme))
                && (is_listed(scheme, COMMON_SCHEMES) || is_placeholder(words[2]))
            {
                found.push(prefix(scheme, words[2]));
            }
        }
    }
    found
}

fn affirmative_sentences(description: &str) -> Vec<String> {
    let description = description.replace("&lt;", "<");
    // A paragraph may end without a full stop.
    let mut sentences = Vec::from_iter(description.split("\n\n").flat_map(prose::sentences));
    sentences.retain(|sentence| !has_phrase(sentence, DENIALS));
    sentences
}

/// The word without its quotes and punctuation, if it can be an authentication scheme. `sk_` and `sk-` are parts of keys.
fn scheme(word: &str) -> Option<&str> {
    let bare =
        word.trim_matches(|letter: char| QUOTES.contains(&letter) || "(),.;:".contains(letter));
    let is_word =
        |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphabetic());
    (bare.len() <= LONGEST && bare.split('-').all(is_word)).then_some(bare)
}

/// `<key>`, `{token}`, `$KEY`, `YOUR_KEY`, `token=…`, or a sample with digits.
fn is_placeholder(word: &str) -> bool {
    const SHORTEST_SAMPLE: usize = 6;
    let is_sample =
        word.len() >= SHORTEST_SAMPLE && word.contains(|letter: char| letter.is_ascii_digit());
    let is_noun = is_listed(
        word.trim_matches(|letter: char| !letter.is_alphabetic()),
        "KEY TOKEN",
    );
    word.contains(['<', '{', '[', '$', '_', '='])
        || has_phrase(word, &["xxx", "your-"])
        || is_sample
        || is_noun
}

/// With the name of a parameter, as in `Token token=<key>`.
fn prefix(scheme: &str, value: &str) -> String {
    match value.split_once('=') {
        Some((name, _)) if is_listed(&name.to_lowercase(), "api_key apikey key token") => {
            format!("{scheme} {name}=")
        }
        _ => format!("{scheme} "),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    const WORDS: &str = r#"((Authorization:|Bearer|prefix|the word|["`“*]?[A-Za-zé-]{1,8}["`”.]?|&lt;key>|token=s3cr3t|[\x00-\x7f]{1,4})( |\n\n)){0,12}"#;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn a_prefix_is_one_plain_word_and_never_part_of_a_key(description in WORDS) {
            for prefix in demanded(&description, "Authorization") {
                let (word, parameter) = prefix.split_once(' ').expect("a space");
                prop_assert!((1..=LONGEST).contains(&word.len()));
                prop_assert!(word.chars().all(|letter| letter.is_ascii_alphabetic() || letter == '-'));
                prop_assert!(["", "token="].contains(&parameter));
            }
        }

        #[test]
        fn a_header_line_gives_its_prefix_unless_it_is_denied(
            word in "[A-Z][a-z]{1,8}(-Key)?",
            quote in "[`\"]?",
            key in r"<key>|\{token\}|\$KEY|YOUR_KEY|9944b091",
            rest in WORDS,
        ) {
            let line = format!("{quote}X-Auth: {word} {key}{quote}");
            let found = demanded(&format!("Send {line}\n\n{rest}"), "x-auth");
            prop_assert_eq!(found.first().cloned(), Some(word + " "));
            let denied = demanded(&format!("Do not send {line}"), "x-auth");
            prop_assert!(denied.is_empty());
        }
    }
}
