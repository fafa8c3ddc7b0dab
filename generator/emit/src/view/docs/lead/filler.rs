//! Recognises the paragraphs of a type's description that are about the API, and not about the object.

use super::grammar::stems;
use super::vocabulary::capitalised;
use crate::naming::Verb;
use tfsdk_conventions::is_listed;

/// A longer paragraph has something to say.
const MOST_WORDS: usize = 12;

/// The words that join the others, in the singular.
const JOINING: &str = "a about all an and be by everything for given in of on one our related single specific that the this to your";
/// What documents call their schemas and operations.
const OF_THE_API: &str = "api controller crud data detail dto endpoint entity id info information manage management \
    managing model object operation representation represent request resource response returned route schema serializer";
/// A title that ends in one of these names a group of operations.
const GROUPS: &str = "api controller endpoint operation route";

/// Whether `text` is one short sentence that the page can do without. `known` are the stems of the page's first sentence.
pub fn is_filler(text: &str, known: &[String]) -> bool {
    let sentence = text.trim_end_matches('.');
    let words = stems(&sentence.replace("APIs", "API"));
    let is_title = text.is_ascii()
        && !sentence.contains(['.', ':', ';', '(', '[', '`', '*'])
        && words.len() <= MOST_WORDS;
    let (true, Some(first), Some(last)) = (is_title, words.first(), words.last()) else {
        return false;
    };
    let is_empty = |word: &String| {
        known.contains(word) || is_listed(word, JOINING) || is_listed(word, OF_THE_API)
    };
    let is_operation_id = !sentence.contains(' ') && words.len() > 2;
    let is_group = is_listed(last, GROUPS) && !is_listed(first, "a an the") && words.len() <= 6
        || is_listed(first, GROUPS) && words.get(1).is_some_and(|word| is_listed(word, JOINING));
    words.iter().all(is_empty) || is_operation_id || is_group || is_summary_of_read(&words, known)
}

/// "Get lap times for a specific driver", or "Response containing the branch".
fn is_summary_of_read(words: &[String], known: &[String]) -> bool {
    let reads = |word: &str| {
        matches!(Verb::leading(word), Some(Verb::Read | Verb::List))
            || is_listed(word, "find response return search searche")
    };
    // "Read replica of a database" begins with the type's own name.
    let is_name = words.get(..2).is_some_and(|start| {
        !is_listed(&start[1], JOINING) && known.windows(2).any(|two| two == start)
    });
    words.first().is_some_and(|first| reads(first)) && !is_name
}

/// Turns "Represents an order." and "Order represents an order." into "An order."
pub fn drop_represents(text: &mut String) {
    let after_name = text.split_once(' ').map_or("", |(_, rest)| rest);
    let rest = text
        .strip_prefix("Represents ")
        .or(after_name.strip_prefix("represents "));
    if let Some(rest) = rest.filter(|rest| {
        ["a ", "an ", "the "]
            .iter()
            .any(|one| rest.starts_with(one))
    }) {
        *text = capitalised(rest);
    }
}

#[test]
fn text_about_the_api_is_filler() {
    let known = stems("acme_order Manages an order in ACME.");
    for text in [
        "Operations about order.",
        "Operations related to orders.",
        "Everything about your Orders.",
        "An order to be returned.",
        "Order management and processing APIs.",
        "Get recent orders globally.",
        "Returns a list of Order.",
        "getCollectionResource-order-get.",
        "Represents an order.",
        "Order Serializer.",
    ] {
        assert!(is_filler(text, &known), "{text}");
    }
    for text in [
        "An order for publications.",
        "A key for the API.",
        "Get an order. It may be a day old.",
        "Eine Bestellung für Bücher.",
    ] {
        assert!(!is_filler(text, &known), "{text}");
    }
}
