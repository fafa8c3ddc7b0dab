//! Recognises phrases in a property's description: read-only, immutable, unordered, generated or defaulted.

use crate::lexicon::{ordering, secrets, server_values, values, writes};

fn mentions(description: &str, phrases: &[&str]) -> bool {
    let text = description.to_ascii_lowercase().replace('\n', " ");
    phrases.iter().any(|phrase| text.contains(phrase))
}

/// Whether the text calls the property read-only. Only a whole sentence counts, not "mounts the volume read-only".
pub fn is_read_only(description: &str) -> bool {
    let text = description.to_ascii_lowercase();
    text.split(['.', ']']).any(|sentence| {
        let sentence = sentence.trim_matches(|one: char| !one.is_alphanumeric());
        let claim = server_values::READ_ONLY_SUBJECTS
            .iter()
            .find_map(|subject| sentence.strip_prefix(subject));
        server_values::READ_ONLY_SENTENCES.contains(&claim.unwrap_or(sentence))
    })
}

/// Whether the server always sets the value. Any condition or choice in the text leaves it to the client.
pub fn is_server_owned(description: &str) -> bool {
    mentions(description, &server_values::SET_BY_SERVER)
        && !has_word(description, &server_values::HEDGES)
}

fn has_word(description: &str, words: &[&str]) -> bool {
    let mut parts = description.split(|one: char| !one.is_alphanumeric());
    parts.any(|one| words.iter().any(|word| word.eq_ignore_ascii_case(one)))
}

pub fn is_unordered(description: &str) -> bool {
    mentions(description, &ordering::UNORDERED_PHRASES)
}

/// Whether the position of an element may matter.
pub fn mentions_order(description: &str) -> bool {
    has_word(
        &description.replace("n order to", ""),
        &ordering::ORDER_WORDS,
    )
}

/// Whether the text says that the value never changes. "Cannot be changed" often means only that the client cannot.
pub fn is_immutable(description: &str) -> bool {
    // "On immutable kinds, …" is about other objects.
    let is_general = |sentence: &&str| {
        let first = sentence.split_whitespace().next().unwrap_or_default();
        !has_word(first, &values::CONDITION_STARTS)
    };
    let claims = Vec::from_iter(description.split('.').filter(is_general)).join(".");
    mentions(&claims, &values::IMMUTABLE) && !mentions(description, &values::IMMUTABLE_HEDGES)
}

/// Whether one sentence says that a value stays if a request omits it, as "Omit it to keep the current password" does.
pub fn says_omission_keeps(sentence: &str) -> bool {
    // "Omit it to keep it; null clears it" has two claims.
    let mut claims = sentence
        .split([';', '('])
        .flat_map(|part| part.split(", or "));
    claims.any(|claim| {
        mentions(claim, &secrets::OMITTED)
            && mentions(claim, &secrets::KEPT)
            && !mentions(claim, &secrets::NOT_KEPT)
    })
}

/// Whether a sentence about an update says that of all its properties.
pub fn says_update_is_partial(sentence: &str) -> bool {
    let is_general = says_omission_keeps(sentence) && has_word(sentence, &writes::PROPERTIES);
    let is_denied = has_word(sentence, &["no", "not", "cannot"]);
    let has_phrase = mentions(sentence, &writes::PARTIAL) && !is_denied;
    is_general || has_phrase
}

pub fn is_generated(description: &str) -> bool {
    mentions(description, &server_values::GENERATED)
}

pub fn has_default(description: &str) -> bool {
    mentions(description, &values::HAS_DEFAULT)
}

pub fn defaults_to_true(description: &str) -> bool {
    let plain = description.replace(['`', '"', '\'', '*'], "");
    mentions(&plain, &values::DEFAULTS_TO_TRUE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn omission_keeps_a_value_only_if_one_claim_says_both() {
        for (sentence, keeps) in [
            ("Omit it to keep the current password.", true),
            (
                "If not provided, the existing secret remains unchanged.",
                true,
            ),
            ("Leave blank to keep the current one; null clears it.", true),
            ("If omitted, the password will not be changed.", true),
            ("If omitted, the password is not kept.", false),
            ("Cleared if omitted, so send it again to keep it.", false),
            ("Do not omit it if you want to keep the current one.", false),
            ("If omitted, one is generated; keep it safe.", false),
            (
                "If omitted, one is generated, which you must keep the same.",
                false,
            ),
            ("Keep the current password secret.", false),
        ] {
            assert_eq!(says_omission_keeps(sentence), keeps, "{sentence}");
        }
    }

    #[test]
    fn only_a_claim_about_the_property_itself_counts() {
        assert!(
            [
                "A counter. Read-only.",
                "[Output Only] The zone.",
                "This field is read-only."
            ]
            .into_iter()
            .all(is_read_only)
        );
        assert!(
            ![
                "Mounts it read-only.",
                "Read-only replicas",
                "Set by the server if empty."
            ]
            .into_iter()
            .any(is_read_only)
        );
        assert!(
            is_immutable("The immutable number.") && !is_immutable("Whether tags are immutable.")
        );
        assert!(
            defaults_to_true("Defaults to `true`.")
                && !defaults_to_true("If true, it is the default.")
        );
    }
}
