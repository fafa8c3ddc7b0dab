//! Removes from an attribute's description the sentences that do not apply on a registry page, such as "See `GET
//! /labels`". OpenAPI descriptions address HTTP clients, and one of them serves both a resource's argument and its data
//! source's read-only attribute.

use crate::naming::Verb;
use crate::view::docs::markdown::sentences;

/// Beginnings of instructions for writing a value.
const INSTRUCTIONS: [&str; 22] = [
    "Can only be set",
    "Can only be specified",
    "Cannot be set",
    "Cannot be specified",
    "Default is",
    "Default:",
    "Defaults to",
    "For a request",
    "If not provided",
    "If not specified",
    "If omitted",
    "Leave ",
    "Omit ",
    "Optional",
    "Pass ",
    "Provide ",
    "Providing ",
    "Required",
    "Set ",
    "Specify ",
    "To ",
    "You must",
];
/// Phrases that mark a sentence as being about an HTTP message.
const MESSAGES: [&str; 3] = ["this API call", "this query parameter", "this response"];

/// Removes the sentences that do not apply. The first sentence of a description defines the value, and usually stays.
pub fn relevant(paragraph: String, is_first: bool, is_argument: bool) -> String {
    let is_condition = |one: &str| {
        [
            "Required if",
            "Required when",
            "required if",
            "required when",
        ]
        .iter()
        .any(|start| one.starts_with(start))
    };
    if is_first && !paragraph.contains(". ") && (is_argument || !is_condition(&paragraph)) {
        return paragraph;
    }
    let is_kept = |(at, sentence): &(usize, &str)| match is_first && *at == 0 {
        // Keep the introduction of a list.
        _ if sentence.ends_with(':') => true,
        true => is_argument || !is_condition(sentence) || sentence.contains(", "),
        false => {
            !is_about_requests(sentence)
                && !has_lost_link(sentence)
                && (is_argument || !is_instruction(sentence))
        }
    };
    let kept = sentences(&paragraph)
        .into_iter()
        .enumerate()
        .filter(is_kept);
    Vec::from_iter(kept.map(|(_, one)| one)).join(" ")
}

/// Removes the operation from a path parameter's description, as "to remove" in "The ID of the tag to remove."
pub fn without_purpose(description: &str) -> &str {
    let description = match description.split_once("; ") {
        Some((subject, source)) if source.contains("endpoint") && !source.contains(". ") => subject,
        _ => description,
    };
    let sentence = description.trim_end_matches('.');
    let Some((subject, purpose)) = sentence
        .split_once(" to ")
        .filter(|_| !sentence.contains(['.', ';', '\n', '`', '[']))
    else {
        return description;
    };
    let verb = purpose
        .trim_start_matches("be ")
        .split(' ')
        .next()
        .unwrap_or_default();
    let is_operation = |verb: &str| {
        Verb::leading(verb)
            .is_some_and(|one| one.is_read() || matches!(one, Verb::Delete | Verb::Update))
    };
    let is_purpose = verb == "access"
        || [Some(verb), verb.strip_suffix('d')]
            .into_iter()
            .flatten()
            .any(is_operation);
    // The clause may begin earlier: "from which to delete", "that you want to delete".
    let starts = [
        " for which",
        " from which",
        " in which",
        " on which",
        " that ",
        " which ",
        " whose ",
        " you ",
    ]
    .iter()
    .filter_map(|one| subject.find(one));
    match is_purpose {
        true => &subject[..starts.min().unwrap_or(subject.len())],
        false => description,
    }
}

fn has_link(sentence: &str) -> bool {
    sentence.contains("](") || sentence.contains("://")
}

/// Whether it refers to a page of the API's site, whose link is gone.
fn has_lost_link(sentence: &str) -> bool {
    let starts = ["For more", "Learn more", "Read more", "Refer to", "See "];
    starts.iter().any(|start| sentence.starts_with(start))
        && !has_link(sentence)
        && !sentence.contains('`')
}

fn is_instruction(sentence: &str) -> bool {
    INSTRUCTIONS.iter().any(|start| sentence.starts_with(start))
        && !has_link(sentence)
        && !sentence.starts_with("Set to")
        && !sentence.starts_with("Set of")
}

/// Whether the sentence tells the reader to call the API, or is about a request or response.
fn is_about_requests(sentence: &str) -> bool {
    let has_call = sentence.contains('/')
        && ["GET", "PATCH", "POST", "PUT", "DELETE"]
            .iter()
            .filter(|method| sentence.contains(**method))
            .any(|method| {
                let after = sentence.split_once(method).map(|(_, after)| {
                    after
                        .trim_start_matches(" request to")
                        .trim_start_matches([' ', '`'])
                });
                after.is_some_and(|path| path.starts_with('/'))
            });
    has_call || sentence.contains("this ") && MESSAGES.iter().any(|words| sentence.contains(words))
}

#[test]
fn an_attribute_that_is_only_read_has_no_instructions() {
    let text =
        "The labels. To remove one, send it empty. Keys are unique. See `GET /labels` for all.";
    assert_eq!(
        relevant(text.to_owned(), true, false),
        "The labels. Keys are unique."
    );
    assert_eq!(
        relevant(text.to_owned(), true, true),
        "The labels. To remove one, send it empty. Keys are unique."
    );
    assert_eq!(
        relevant("Required if `a` and:".to_owned(), true, false),
        "Required if `a` and:"
    );
    let text = "Set by the server. It sends a GET request to this URL.";
    assert_eq!(relevant(text.to_owned(), true, false), text);
}

#[test]
fn a_path_parameter_is_described_without_its_operation() {
    for text in [
        "The ID of the hive to remove.",
        "The ID of the hive from which to retrieve the frame; see the ListHives endpoint",
        "The ID of the hive that you want to update",
    ] {
        assert_eq!(without_purpose(text), "The ID of the hive");
    }
    assert_eq!(
        without_purpose("The hive to swarm from."),
        "The hive to swarm from."
    );
}
