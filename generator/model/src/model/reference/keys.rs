//! Judges whether an attribute holds a key, and which: `team_id` the `id` of a team, and `team_slug` its `slug`.

use super::Prefix;
use crate::model::{Attribute, Equality, Fact, Form, Kind, Literal, Presence, Resource, Validator};
use crate::naming;
use tfsdk_conventions::id;

/// The last word of a name in the singular, if that is one for a key.
pub fn key_suffix(name: &str) -> Option<&str> {
    let (_, last) = name.rsplit_once('_')?;
    (id::OPAQUE.contains(&last) || id::is_name(last)).then_some(last)
}

pub fn may_hold_key(attribute: &Attribute) -> bool {
    let mut validators = attribute.validators.iter();
    is_key(&attribute.kind) && !validators.any(|one| matches!(one, Validator::OneOf(_)))
}

/// The attribute of `target` whose value goes into the argument `name`.
pub fn key_attribute<'r>(
    target: &'r Resource,
    name: &str,
    argument: &Attribute,
) -> Option<&'r str> {
    let singular = naming::singular(name);
    let suffix = key_suffix(&singular);
    let is_key = suffix.is_some() || name.ends_with("name") || id::PLAIN.contains(&name);
    // The optional `parent_id` of the target is a reference itself.
    let namesake = target.attributes.iter().find(|(own, one)| {
        let is_always_set = matches!(one.presence, Presence::Required | Presence::Computed);
        // A plain `policy` holds what the `policy` of a policy does, which may be its text.
        let is_content = one.presence == Presence::Required
            && one.kind == argument.kind
            && !is_id(name, argument)
            && !is_in_path(argument);
        let is_usable_key = is_key && (is_always_set || target.import.contains(own));
        *own == name && (is_content || is_usable_key)
    });
    namesake
        .map(|(own, _)| own.as_str())
        .or_else(|| key_for(target, suffix.or_else(|| implied_key(argument)), argument))
        .or_else(|| Prefix::of_object(target).next()?.attributes.pop())
        .or(target.key().map(String::as_str))
}

/// Whether the name is that of a quantity, as `rate_limit` is.
pub fn is_amount(name: &str) -> bool {
    let mut words = name.split('_');
    words.any(|word| ["max", "min", "num", "count", "limit", "per", "total"].contains(&word))
}

/// The name-like key that an attribute holds, judging by its JSON pointer or its description. `None` for an id.
pub fn implied_key(attribute: &Attribute) -> Option<&str> {
    let projected = attribute
        .wire
        .rsplit_once('/')
        .map(|(_, key)| key)
        .filter(|key| id::is_name(key));
    let is_id = || !attribute.kind.is_text() || is_uuid(attribute) || is_described_as_id(attribute);
    projected.or_else(|| {
        (!is_id() && first_words(attribute).any(|word| word == "name")).then_some("name")
    })
}

pub fn may_refer_when_nested(name: &str, attribute: &Attribute) -> bool {
    name == "id" || name.ends_with("_id") || is_collapsed(attribute)
}

pub fn is_key(kind: &Kind) -> bool {
    matches!(
        element(kind),
        Kind::String | Kind::Integer | Kind::Number | Kind::Scalar(_)
    )
}

/// Whether the attribute holds only the id of an object that the API nests, such as `/team/id`.
pub fn is_collapsed(attribute: &Attribute) -> bool {
    let ends_in_id = |pointer: &str| {
        let steps = pointer
            .strip_prefix('/')
            .and_then(|steps| steps.rsplit_once('/'));
        steps.is_some_and(|(_, last)| id::OF_REFERENCES.contains(&last))
    };
    (ends_in_id(&attribute.wire) || ends_in_id(&attribute.sent_at)) && is_key(&attribute.kind)
}

pub fn is_in_path(attribute: &Attribute) -> bool {
    attribute.is(Fact::PathParameter) || attribute.is(Fact::FillsParent)
}

/// The attribute of `resource` that `argument` refers to. `key` is the `id` or `name` that ends the argument's name.
pub fn key_for<'r>(
    resource: &'r Resource,
    key: Option<&str>,
    argument: &Attribute,
) -> Option<&'r str> {
    let address = resource.key().map(String::as_str);
    let ids = id::OPAQUE.iter().copied();
    let names: Vec<&str> = match key {
        Some(key) if id::is_name(key) => [key]
            .into_iter()
            .chain(address.filter(|one| one.ends_with(key)))
            .collect(),
        _ if is_uuid(argument) => key
            .into_iter()
            .chain(["uuid"])
            .chain(ids)
            .chain(address)
            .collect(),
        Some(key) => [key].into_iter().chain(address).chain(ids).collect(),
        None => address.into_iter().chain(ids).collect(),
    };
    let all = names
        .into_iter()
        .filter_map(|name| resource.attributes.iter().find(|(own, _)| *own == name));
    let mut open = all.filter(|(_, one)| !one.write_only && !one.sensitive);
    let (name, _) = open.find(|(_, one)| converts(&one.kind, element(&argument.kind)))?;
    Some(name)
}

pub fn element(kind: &Kind) -> &Kind {
    match kind {
        Kind::List(element) | Kind::Set(element) => element,
        single => single,
    }
}

fn first_words(attribute: &Attribute) -> impl Iterator<Item = String> {
    let sentence = attribute
        .description
        .split(['.', '\n'])
        .next()
        .unwrap_or_default();
    let words = sentence.split(|one: char| !one.is_ascii_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .take(8)
        .map(str::to_ascii_lowercase)
}

/// By the start of its description, or by a long number as the example of a string.
pub fn is_described_as_id(attribute: &Attribute) -> bool {
    let is_number = |text: &String| text.len() > 3 && text.bytes().all(|one| one.is_ascii_digit());
    let has_name = || first_words(attribute).any(|word| word == "name" || word == "slug");
    first_words(attribute).any(|word| ["id", "ids", "gid", "gids"].contains(&word.as_str()))
        && !has_name()
        || matches!(&attribute.example, Some(Literal::String(text)) if is_number(text))
            && attribute.validators.is_empty()
}

pub fn is_uuid(attribute: &Attribute) -> bool {
    attribute.validators.contains(&Validator::Form(Form::Uuid))
        || attribute.equality == Equality::Form(Form::Uuid)
}

/// Whether a server has assigned its values, so that no literal would be right.
pub fn is_id(name: &str, attribute: &Attribute) -> bool {
    let last = name.rsplit('_').next().unwrap_or_default();
    is_key(&attribute.kind)
        && (id::OPAQUE.contains(&last.strip_suffix('s').unwrap_or(last))
            || is_uuid(attribute)
            || is_collapsed(attribute)
            || is_described_as_id(attribute))
}

/// Whether Terraform turns every value of the first type into one of the second.
pub fn converts(from: &Kind, to: &Kind) -> bool {
    matches!(
        (from, to),
        (
            Kind::String | Kind::Scalar(_),
            Kind::String | Kind::Scalar(_)
        ) | (
            Kind::Integer | Kind::Number,
            Kind::String | Kind::Integer | Kind::Number | Kind::Scalar(_)
        )
    )
}
