//! What the names and the prose of a document mean to the audit. No schema depends on these lists, so they may change
//! freely, unlike those of `lexicon`.

use crate::lexicon::{first_sentence, has_phrase, last_word, secrets, sentences, split};
use crate::naming::fold;
use crate::openapi::Operation;
use tfsdk_conventions::{id, is_listed, secret};

/// `policy` for `legal_policy_id`.
pub fn owner_of_id(name: &str) -> Option<String> {
    let mut words = split(name);
    words.pop_if(|last| last == "id")?;
    words.pop()
}

pub fn is_timestamp(name: &str) -> bool {
    const UPDATED: &str =
        "updated updatedat updatedon modified modifiedat modifiedon lastmodified lastupdated";
    id::is_creation_time(name) || is_listed(&fold(name), UPDATED)
}

/// Whether a property of this name has the server's value in most APIs.
pub fn is_servers_value(name: &str) -> bool {
    let folded = fold(name);
    id::OPAQUE.contains(&folded.as_str())
        || is_timestamp(name)
        || is_listed(&folded, "self href links object etag")
}

pub fn says_immutable(description: &str) -> bool {
    const IMMUTABLE: &[&str] = &[
        "cannot be changed",
        "can't be changed",
        "can not be changed",
        "cannot be modified",
        "can't be modified",
        "cannot be updated",
        "can't be updated",
        "can not be updated",
        "can not be modified",
        "cannot be edited",
        "create-only",
        "not updatable",
        "are immutable",
        "immutable after",
        "immutable once",
        "is immutable",
        "immutable.",
        "only be set on creation",
        "only be set at creation",
        "only be set during creation",
    ];
    const UNLESS: &[&str] = &[
        "if ", "unless", "while ", "when ", "except", "until ", "for ",
    ];
    // A long sentence is mostly about a part of the value, or about something else.
    const MOST_WORDS: usize = 14;
    sentences(description).any(|one| {
        has_phrase(one, IMMUTABLE)
            && !has_phrase(one, UNLESS)
            && one.split_whitespace().count() <= MOST_WORDS
            && !one.contains('"')
    })
}

/// Whether a property chooses the kind of an object.
pub fn is_tag(name: &str) -> bool {
    is_listed(&last_word(name), "type kind")
}

/// Whether a property says what or where an object is, which hardly any API can change.
pub fn is_defining(name: &str) -> bool {
    is_tag(name) || is_listed(&last_word(name), "scope region location project")
}

/// Whether a parameter says whose objects are meant.
pub fn is_scope(name: &str) -> bool {
    const OWNERS: &str = "account business company customer environment namespace org organisation organization \
        project realm space subaccount team tenant workspace";
    let mut words = split(name);
    words.pop_if(|last| is_listed(last, "id uuid slug name key"));
    words.last().is_some_and(|last| is_listed(last, OWNERS)) && words.len() <= 3
}

pub fn says_on_behalf(description: &str) -> bool {
    has_phrase(description, &["on behalf of", "whose behalf"])
}

/// The key under `pagination` for a parameter of this name.
pub fn paging_style(name: &str) -> Option<&'static str> {
    match fold(name).as_str() {
        "page" | "pagenumber" | "pageno" | "pagenum" => Some("page"),
        "offset" | "skip" | "start" | "startat" | "startindex" | "first" => Some("offset"),
        "cursor" | "pagetoken" | "nexttoken" | "marker" | "continuationtoken" => Some("cursor"),
        _ => None,
    }
}

pub fn names_secret(name: &str, description: &str) -> bool {
    // These words are as often a setting or a reference.
    const DOUBTFUL: &str = "authorization cookie credential credentials otp pass pin seed tokens secrets url uri bearer";
    const IDENTIFIERS: [&str; 4] = [
        "access_key",
        "account_key",
        "integration_key",
        "routing_key",
    ];
    let last = name.rsplit('_').next().unwrap_or_default();
    let is_doubtful =
        is_listed(last, DOUBTFUL) || IDENTIFIERS.iter().any(|end| name.ends_with(end));
    secrets::is_named(name, description)
        || !is_doubtful && secret::is_suspected(name) && !secrets::is_denied(name, description)
}

pub fn is_status(name: &str) -> bool {
    is_listed(
        name.rsplit('_').next().unwrap_or_default(),
        "status state phase stage",
    )
}

/// Whether the status at this address is that of the object itself, and not of a payment or a backup.
pub fn is_lifecycle(address: &str) -> bool {
    const OWN: &str = "status state phase stage lifecycle provisioning attachment";
    address.split(['.', '_']).all(|word| is_listed(word, OWN))
}

pub fn says_optional(description: &str) -> bool {
    const STARTS: [&str; 5] = [
        "optional",
        "(optional)",
        "required if ",
        "required when ",
        "required only ",
    ];
    const PHRASES: &[&str] = &[
        "is optional",
        "an optional field",
        "must be left blank",
        "must be omitted",
    ];
    sentences(description).any(|one| {
        let one = one.to_lowercase();
        STARTS.iter().any(|start| one.starts_with(start))
            || one.starts_with("only for ") && one.contains("type")
            || one.starts_with("this ") && has_phrase(&one, PHRASES)
    })
}

/// Whether a sentence goes on to name all that an update can change.
pub fn limits_update(sentence: &str) -> bool {
    const LISTS: &[&str] = &[
        "editable paths:",
        "editable fields:",
        "updatable fields:",
        "can only update the",
        "can only change the",
    ];
    const ENDS: &[&str] = &[
        "can be updated",
        "can be changed",
        "can be modified",
        "may be updated",
        "are updatable",
        "are mutable",
    ];
    has_phrase(sentence, LISTS)
        || has_phrase(sentence, &["only the ", "only `"]) && has_phrase(sentence, ENDS)
}

/// Whether the text has the words of a name, in any spelling.
pub fn mentions(text: &str, name: &str) -> bool {
    let name = split(name);
    !name.is_empty() && split(text).windows(name.len()).any(|words| words == name)
}

/// Whether a read is described as returning all objects of a kind.
pub fn lists(read: &Operation) -> bool {
    [&read.summary, &read.description].into_iter().any(|text| {
        let words = split(first_sentence(text));
        words
            .iter()
            .take(3)
            .any(|word| is_listed(word, "all list lists"))
    })
}

pub fn says_asynchronous(operation: &Operation) -> bool {
    const PHRASES: &[&str] = &[
        "is asynchronous",
        "an asynchronous",
        "created asynchronously",
        "minutes to complete",
    ];
    has_phrase(&operation.description.replace('[', ""), PHRASES)
}

/// The flags by which a delete that is described so marks its object, each with its value afterwards.
pub fn deletion_flags(delete: &Operation) -> Vec<(&'static str, &'static str, bool)> {
    const FLAGS: [(&[&str], &str, bool); 5] = [
        (&["deactivat", "inactiv"], "active", false),
        (&["archiv"], "archived", true),
        (&["disabl"], "enabled", false),
        (&["trash"], "trashed", true),
        (&["soft", "as deleted", "deleted field"], "deleted", true),
    ];
    let text = format!("{} {}", delete.summary, first_sentence(&delete.description));
    let named = FLAGS.iter().filter_map(|(phrases, flag, value)| {
        let phrase = phrases.iter().find(|phrase| has_phrase(&text, &[phrase]))?;
        Some((*phrase, *flag, *value))
    });
    named.collect()
}
