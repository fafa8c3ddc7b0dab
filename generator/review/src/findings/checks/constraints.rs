//! Does the schema accept each configuration that the document calls valid?

use super::words;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::model::{Presence, Validator};
use gen_input::mapping::keys::SettingsKey;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let arguments = subject
        .members
        .iter()
        .filter(|one| one.is_sent_argument() && !one.attribute.is_mapped());
    arguments
        .filter_map(|one| delimited_pattern(subject, one).or_else(|| not_required(subject, one)))
        .collect()
}

fn refusal(subject: &Subject<'_>, argument: &Member<'_>, message: String) -> Finding {
    let position = subject.position(&argument.in_request(subject.api, &subject.sent));
    Finding::new(Kind::ArgumentRefused, &argument.address, &position, message)
}

/// `/^[a-z]+$/` is a literal of JavaScript. As a pattern, it needs a slash before the start of the string.
fn delimited_pattern(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let is_delimited = |one: &Validator| matches!(one, Validator::Pattern(text) if text.starts_with("/^") || text.ends_with("$/"));
    if !argument.attribute.validators.iter().any(is_delimited) {
        return None;
    }
    let message = format!(
        "the pattern of `{}` is written between slashes, so no value matches it",
        argument.address
    );
    Some(refusal(subject, argument, message))
}

fn not_required(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let address = &argument.address;
    if argument.attribute.presence != Presence::Required
        || !argument.outer.is_empty()
        || subject.resource.import.contains(address)
        || !words::says_optional(&argument.attribute.description)
    {
        return None;
    }
    let message = format!(
        "`{address}` is always required, but its description says that it may or must be omitted"
    );
    Some(
        refusal(subject, argument, message).repaired_by([Repair::rule(
            &[address],
            SettingsKey::Optional,
            true,
        )]),
    )
}
