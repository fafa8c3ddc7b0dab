//! Turns a description into plain sentences, which do not depend on how the document wraps its lines.

use gen_lower::report::one_line;
use gen_model::naming;
use tfsdk_conventions::is_listed;

const FENCE: &str = "```";

/// Other text in angle brackets is a placeholder, as in `Token <key>`.
const HTML_TAGS: &str = "a b br code dd div dl dt em h1 h2 h3 h4 h5 h6 hr i img li ol p pre span strong sup table \
    tbody td th thead tr ul";

/// A description that has only these words and a name says nothing more than that name.
const FILLERS: &str = "a an and associated by current details field for from get given has id identifier in information is it \
    its new object of on or property represents resource s specific specified specifies that the this to unique value was when which with your";

/// A block of code is one sentence.
pub fn sentences(text: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    for (index, part) in text.split(FENCE).enumerate() {
        if index % 2 == 1 {
            sentences.push(format!("{FENCE}{}{FENCE}", one_line(part)));
        } else {
            let plain = one_line(&without_images(&without_link_targets(&without_tags(part))));
            sentences.extend(split(&plain).into_iter().map(str::to_owned));
        }
    }
    sentences
}

pub fn is_code(sentence: &str) -> bool {
    sentence.starts_with(FENCE)
}

fn split(text: &str) -> Vec<&str> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (space, _) in text.match_indices(' ') {
        let sentence = &text[start..space];
        let is_abbreviation = ["e.g.", "i.e.", "E.g."]
            .iter()
            .any(|short| sentence.ends_with(short));
        if sentence.ends_with(['.', '!', '?']) && !is_abbreviation {
            sentences.push(sentence);
            start = space + 1;
        }
    }
    if start < text.len() {
        sentences.push(&text[start..]);
    }
    sentences
}

fn without_tags(text: &str) -> String {
    let mut parts = text.split('<');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let name = part.trim_start_matches('/');
        let name = name.split([' ', '\n', '/', '>']).next().unwrap_or_default();
        match part.split_once('>') {
            Some((_, rest)) if !name.is_empty() && is_listed(name, HTML_TAGS) => {
                if !is_listed(name, "a b code em i span strong") {
                    plain.push(' ');
                }
                plain.push_str(rest);
            }
            _ => {
                plain.push('<');
                plain.push_str(part);
            }
        }
    }
    plain
}

/// `[the guide](https://…)` becomes `[the guide]`.
fn without_link_targets(text: &str) -> String {
    let mut parts = text.split("](");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(')') {
            Some((target, rest)) if target.contains(['/', '#']) && !target.contains(' ') => {
                plain.push(']');
                plain.push_str(rest);
            }
            _ => {
                plain.push_str("](");
                plain.push_str(part);
            }
        }
    }
    plain
}

/// Of an image, such as a badge, only `![text]` or `[![text]]` is left by now.
fn without_images(text: &str) -> String {
    let mut parts = text.split("![");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest = part.split_once(']').map_or(part, |(_, rest)| rest);
        match rest.strip_prefix(']').filter(|_| plain.ends_with('[')) {
            Some(rest) => {
                plain.pop();
                plain.push_str(rest);
            }
            None => plain.push_str(rest),
        }
    }
    plain
}

/// Whether two sentences differ at most in letter case and in a full stop.
pub fn is_same(left: &str, right: &str) -> bool {
    left.trim_end_matches('.')
        .eq_ignore_ascii_case(right.trim_end_matches('.'))
}

/// The words of a name or a text, in lower case and in the singular.
pub fn words(text: &str) -> Vec<String> {
    let words = naming::words(text).unwrap_or_default();
    words.iter().map(|word| naming::singular(word)).collect()
}

/// Whether `text` only repeats the words of `names`, as "The name of the widget." does.
pub fn only_repeats(text: &str, names: &[&str]) -> bool {
    const LONGEST: usize = 300;
    if text.len() > LONGEST || !text.is_ascii() {
        return false;
    }
    let mut words = naming::words(text).unwrap_or_default();
    words.retain(|word| !is_listed(word, FILLERS));
    let known = Vec::from_iter(names.iter().flat_map(|name| self::words(name)));
    words
        .iter()
        .all(|word| known.contains(&naming::singular(word)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    #[test]
    fn markup_is_dropped_and_placeholders_stay() {
        let text = "<p>Send <code>Token <key></code>, e.g. this.</p>[![badge](/a.svg)](#b) See [the guide](https://a.example/b). ```a. b```";
        let wanted = [
            "Send Token <key>, e.g. this.",
            "See [the guide].",
            "```a. b```",
        ];
        assert_eq!(sentences(text), wanted);
    }

    #[test]
    fn a_description_with_one_further_word_is_kept() {
        let names = ["display_name", "acme_widget"];
        assert!(only_repeats("The widget's display name.", &names));
        assert!(!only_repeats("The widget's immutable name.", &names));
        assert!(!only_repeats("変更できません", &names));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn sentences_have_no_control_character(text in "(<p>|</|>|```|\\]\\(|\\)|\\. |\\PC|[\\x00-\\x1f\\x7f-\\x9f\u{202e}\u{2028}]){0,40}") {
            for sentence in sentences(&text) {
                let is_control = |letter: char| letter.is_control() || "\u{202e}\u{2028}".contains(letter);
                prop_assert!(!sentence.contains(is_control));
            }
        }

        #[test]
        fn wrapping_changes_no_sentence(words in prop::collection::vec("[a-z]{1,5}[.,]?", 0..20)) {
            prop_assert_eq!(sentences(&words.join(" ")), sentences(&words.join("\n  ")));
        }
    }
}
