//! Decides whether the server keeps what a full update omits. Without such evidence, the provider stops before an update
//! that lacks a value which no read shows.
//!
//! | Evidence | Example | Method |
//! | --- | --- | --- |
//! | It requires nothing that the create does | `name` is required only in the create | Any for a secret, and else `POST` |
//! | Its description says so | "Parameters that are not provided are left unchanged." | `POST` |
//! | It has an unread argument that removes a value, for which a replacement needs none | `never_expires` beside `expiration`; `deny` beside `allow` | `POST`, without a secret |

use crate::infer::{self, prose};
use crate::lexicon::{self, writes};
use crate::lower::attribute::presence;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, AttributeMap, Kind, Method, Presence, Resource, Returned};
use crate::openapi::{Operation, Schema};

/// Two words with so many equal first letters have one stem, as `expires` and `expiration` do.
const STEM: usize = 5;

pub fn decide(update: Option<&Operation>, shapes: &Shapes, resource: &mut Resource) {
    let Some(because) = evidence(update, shapes, resource) else {
        return;
    };
    resource.writes.keeps_omitted = true;
    resource
        .reasons
        .push(infer::reason("update.keeps_omitted", because));
}

fn evidence(
    update: Option<&Operation>,
    shapes: &Shapes,
    resource: &Resource,
) -> Option<&'static str> {
    let (update, call) = update.zip(resource.operations.update.as_ref())?;
    let (request, attributes) = (shapes.update.as_deref()?, &resource.attributes);
    let text = format!("{}\n{}", update.summary, update.description);
    if !call.sends_full_object() || lexicon::has_phrase(&text, &["replac"]) {
        return None;
    }
    let has_secret = attributes.values().any(is_optional_secret);
    let create = shapes.create.as_deref();
    let requires_less = create.is_some_and(|create| requires_less(attributes, create, request));
    if has_secret && requires_less {
        return Some(
            "the update requires nothing that the create does, so it keeps a secret that it omits",
        );
    }
    // HTTP defines a `PUT` as a replacement, and leaves a `POST` to the API.
    let sent = in_request(attributes, request);
    let has_unread = sent
        .iter()
        .any(|(_, attribute)| is_unread(attribute) || attribute.kind.contains(is_unread));
    if call.method != Method::Post || !has_unread {
        return None;
    }
    // A schema that responses share has outputs, and requires nothing for other reasons.
    let is_whole_object = sent
        .iter()
        .any(|(_, attribute)| attribute.presence == Presence::Computed);
    if requires_less && !is_whole_object {
        Some("the update requires nothing that the create does, so it keeps a value that it omits")
    } else if is_described_as_partial(&text, request) {
        Some("the description of the update says that it keeps what it omits")
    } else if !has_secret && has_removal(&sent) {
        Some("the update has an argument that removes a value, so omitting the value keeps it")
    } else {
        None
    }
}

fn is_optional_secret(attribute: &Attribute) -> bool {
    let is_secret = attribute.sensitive || attribute.write_only;
    is_secret && presence::is_optional(attribute.presence)
}

fn is_unread(attribute: &Attribute) -> bool {
    attribute.returned == Returned::Never && presence::is_optional(attribute.presence)
}

fn in_request<'a>(attributes: &'a AttributeMap, request: &Schema) -> Vec<(&'a str, &'a Attribute)> {
    attributes
        .iter()
        .filter(|(_, attribute)| request.property(&attribute.request_property()).is_some())
        .map(|(name, attribute)| (name.as_str(), attribute))
        .collect()
}

/// Whether the `update` requires nothing, not even a property without which no object can be created.
fn requires_less(attributes: &AttributeMap, create: &Schema, update: &Schema) -> bool {
    let requirements = || {
        attributes.values().map(|attribute| {
            let name = attribute.request_property();
            [create, update].map(|body| Some(body.property(&name)?.required))
        })
    };
    requirements().any(|both| both == [Some(true), Some(false)])
        && requirements().all(|[_, in_update]| in_update != Some(true))
}

/// A sentence that names a property speaks only of that.
fn is_described_as_partial(text: &str, request: &Schema) -> bool {
    let names_property = |sentence: &str| {
        let mut words = sentence.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        words.any(|word| request.property(word).is_some())
    };
    lexicon::sentences(text)
        .any(|sentence| prose::says_update_is_partial(sentence) && !names_property(sentence))
}

fn has_removal(sent: &[(&str, &Attribute)]) -> bool {
    let mut unread = sent.iter().filter(|(_, attribute)| is_unread(attribute));
    unread.any(|removal| {
        sent.iter()
            .any(|other| unsets(*removal, *other) || is_opposite(*removal, *other))
    })
}

/// As the flag `never_expires` does with `expiration`.
fn unsets((name, flag): (&str, &Attribute), (other_name, other): (&str, &Attribute)) -> bool {
    let Some((verb, noun)) = name.split_once('_') else {
        return false;
    };
    let has_same_stem = noun
        .get(..STEM)
        .is_some_and(|stem| other_name.starts_with(stem));
    let is_named = noun == other_name || has_same_stem;
    flag.kind == Kind::Boolean
        && writes::UNSETTING.contains(&verb)
        && is_named
        && other.is_readable()
}

/// As `remove_tags` is of `add_tags`. A list of what is denied may be a stored value, so `deny` counts only as an object.
fn is_opposite(
    (name, removal): (&str, &Attribute),
    (other_name, other): (&str, &Attribute),
) -> bool {
    let (verb, noun) = name.split_once('_').unwrap_or((name, ""));
    let (other_verb, other_noun) = other_name.split_once('_').unwrap_or((other_name, ""));
    let is_edit = verb != "deny" || matches!(removal.kind, Kind::Object(_));
    writes::OPPOSITE_EDITS.contains(&(other_verb, verb))
        && noun == other_noun
        && is_edit
        && is_unread(other)
}
