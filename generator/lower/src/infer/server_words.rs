//! The names and phrases by which mapping version 5 recognises the values that a server sets. Schemas depend on them.

use crate::naming;
use tfsdk_conventions::is_listed;

/// What an audit value records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    Creation,
    /// A change, a use or the deletion.
    Later,
}

/// The event whose time or user the property `name` holds. `is_time` says that its format is `date-time`.
pub fn audited_event(name: &str, is_time: bool) -> Option<Event> {
    const TIMES: &str = "at on date datetime time timestamp ts utc gmt epoch ms millis when";
    const USERS: &str = "user id uuid name username email";
    const USES: &str = "access accessed active activity checked connected contact edit error executed \
        heartbeat login logon run seen signin sync synced triggered use used verified";
    const STEMS: [&str; 8] = [
        "creat", "insert", "updat", "modif", "edit", "chang", "delet", "last",
    ];
    // This spares most names the work below.
    if !STEMS.iter().any(|stem| name.contains(stem)) {
        return None;
    }
    let subject = name.split_once("_by_").map_or(name, |(verb, _)| verb);
    let is_last = subject.split('_').any(|word| word == "last");
    let has_time = subject.split('_').any(|word| is_listed(word, TIMES));
    let has_user = subject.split('_').any(|word| is_listed(word, USERS));
    let is_filler =
        |word: &str| is_listed(word, TIMES) || is_listed(word, USERS) || is_listed(word, "by last");
    let verb = String::from_iter(subject.split('_').filter(|word| !is_filler(word)));
    match verb.as_str() {
        "created" | "inserted" | "createdat" | "createdby" | "datecreated" => Some(Event::Creation),
        "create" | "creation" if has_time && !name.contains("_on") && !name.starts_with("on_") => {
            Some(Event::Creation)
        }
        "creator" if has_user => Some(Event::Creation),
        "updated" | "modified" | "edited" | "updatedat" | "lastmodified" | "lastupdated" => {
            Some(Event::Later)
        }
        "changed" | "deleted" if name != verb => Some(Event::Later),
        // Without these, `update_time` may be the hour of a maintenance window.
        "update" | "modify" | "modification" | "change" if is_last || is_time => Some(Event::Later),
        _ if is_last && is_listed(&verb, USES) => Some(Event::Later),
        _ => None,
    }
}

/// `device` for `device_count`, `num_devices` and `total_devices`. Limits and sizes count nothing.
pub fn counted(name: &str) -> Option<String> {
    const SIZES: &str = "max maximum min minimum limit desired target initial expected required allowed \
        per retry retries cpu cpus vcpu vcpus gpu gpus core cores bytes msecs secs seconds minutes hours days";
    if name.split('_').any(|word| is_listed(word, SIZES)) {
        return None;
    }
    let prefixes = ["count_", "num_", "number_of_", "total_"].iter();
    let mut plurals = prefixes.filter_map(|prefix| name.strip_prefix(prefix));
    let plural = plurals.find(|noun| naming::singular(noun) != *noun);
    let noun = name.strip_suffix("_count").or(plural)?;
    Some(naming::singular(noun))
}

/// The words in lower case, with a space around each.
fn spaced(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    format!(" {} ", words.join(" ").to_lowercase())
}

fn has_phrase(spaced: &str, phrases: &str) -> bool {
    let mut phrases = phrases.split(", ");
    phrases.any(|phrase| spaced.contains(&format!(" {phrase} ")))
}

/// Whether the description suggests that a client may choose the value, at least sometimes.
pub fn leaves_choice(description: &str) -> bool {
    const HEDGES: &str = "if, unless, except, otherwise, optional, optionally, default, defaults, omit, \
        omitted, override, overridden, overriden, provide, provided, supply, supplied, specify, choose, \
        chosen, custom, must, required, but, after creation, once, no longer, to create, can be set, \
        can be updated, can be changed, may be, user defined, user specified, user assigned, \
        customer assigned, client assigned, client generated, user generated, external";
    has_phrase(&spaced(description), HEDGES)
}

/// Whether the description says that only the server sets the value.
pub fn is_set_by_server(description: &str) -> bool {
    const ANYWHERE: &str = "response attribute, response only, only in responses, output only field, \
        field is read only, property is read only, attribute is read only, value is read only, \
        is a read only field, is a read only property, read only auto generated, cannot be set via, \
        ignored in post and put, ignored on input, ignored in requests, not settable, set by backend, \
        set by the backend, calculated by the server, maintained by the server, set by the api, \
        value is automatically generated, field is automatically generated, field is set automatically";
    const CLAUSES: [&str; 10] = [
        "read only",
        "readonly",
        "read only field",
        "output only",
        "auto generated",
        "autogenerated",
        "automatically generated",
        "generated automatically",
        "set automatically",
        "computed",
    ];
    let text = spaced(description);
    let mut clauses = description.split(['.', ';', '(', ')', '[', ']']);
    let is_claimed = has_phrase(&text, ANYWHERE)
        || clauses.any(|clause| CLAUSES.contains(&spaced(clause).trim()));
    // "ro (read-only) or rw (read-write)" lists values.
    is_claimed && !has_phrase(&text, "write") && !leaves_choice(description)
}

/// Whether the description of an id says that the server assigns it.
pub fn is_assigned(description: &str) -> bool {
    let claims = "assigned, generated, autogenerated, ignored, read only";
    has_phrase(&spaced(description), claims) && !leaves_choice(description)
}

/// Whether the first sentence describes a circumstance of the creation of the `noun`, which no update can change.
pub fn describes_creation(description: &str, noun: &str) -> bool {
    let sentence = spaced(description.split('.').next().unwrap_or_default());
    let noun = noun.replace('_', " ");
    let endings = [
        format!(" the {noun} was created "),
        format!(" used to create the {noun} "),
        format!(" used to make the {noun} "),
        format!(" that created the {noun} "),
    ];
    endings.iter().any(|ending| sentence.ends_with(ending))
        && !has_phrase(&sentence, "since, after, or, last, name, email")
}

/// Whether the description says that requests must not have the value, and not only that the server fills it in.
pub fn is_called_read_only(description: &str) -> bool {
    let text = description.to_lowercase();
    let says_so = || has_phrase(&spaced(description), "read only, readonly, output only");
    text.contains("only") && says_so() && is_set_by_server(description)
}

/// Whether the attribute `name` may hold the version of an object, for optimistic locking.
pub fn is_version(name: &str) -> bool {
    let last = name.rsplit('_').next().unwrap_or_default();
    name == "e_tag" || is_listed(last, "etag fingerprint generation rev revision version")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_with_similar_names_are_no_audit_values() {
        for name in [
            "time_created",
            "created_by_email",
            "last_sign_in_at",
            "deleted_by",
        ] {
            assert!(audited_event(name, false).is_some(), "{name}");
        }
        for name in [
            "last_name",
            "update_time",
            "create_user",
            "on_create",
            "deleted",
        ] {
            assert_eq!(audited_event(name, false), None, "{name}");
        }
    }
}
