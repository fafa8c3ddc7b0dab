//! Builds the bodies that a declaration spells out: a list of attributes, or a JSON template with placeholders.

use super::{Transition, cleared, encode, part};
use crate::declaration::{Attribute, Body, Kind, Method, Operation};
use crate::failure::Failure;
use crate::value::{changed, configured};
use crate::wire::keyed;
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::{self, OTHERS, SPREAD};

/// A body of exactly the attributes `names`.
pub(super) fn only(
    names: &[&str],
    attributes: &[Attribute],
    step: Transition<'_>,
    method: Method,
) -> Result<Json, Failure> {
    let mut json = Json::object();
    for attribute in attributes.iter().filter(|a| names.contains(&a.name)) {
        let part = step.of(attribute.name);
        match encode::member(attribute, known(part), step.phase)? {
            Some(member) => encode::put(&mut json, attribute, member),
            None => {
                if let Some(cleared) = removed(attribute, part, method) {
                    encode::put(&mut json, attribute, cleared);
                }
            }
        }
    }
    Ok(json)
}

/// The clearing value of an attribute that had a value and now has none.
fn removed(attribute: &Attribute, part: Transition<'_>, method: Method) -> Option<Json> {
    if !changed(attribute, part.wanted, part.prior) {
        return None;
    }
    match method {
        Method::Patch => cleared::partial(attribute),
        _ => cleared::full(attribute),
    }
}

/// Adds the attributes `names` to a partial body that does not have them because they do not change.
pub(super) fn complete(
    json: &mut Json,
    names: &[&str],
    attributes: &[Attribute],
    step: Transition<'_>,
) -> Result<(), Failure> {
    for attribute in attributes.iter().filter(|a| names.contains(&a.name)) {
        let part = step.of(attribute.name);
        let value = to_send(attribute, part);
        if !changed(attribute, part.wanted, part.prior)
            && let Some(member) = encode::member(attribute, &value, step.phase)?
        {
            encode::put(json, attribute, member);
        }
    }
    Ok(())
}

/// The template around the usual body, if it has `"{*}"`.
pub(super) fn frame(operation: &Operation) -> Option<&'static str> {
    match operation.body {
        Body::Fixed(text) if placeholder::has_others(text) => Some(text),
        _ => None,
    }
}

/// The attributes that `"{*}"` stands for in the template `text`.
pub(super) fn others(text: &str, attributes: &[Attribute]) -> Vec<Attribute> {
    let is_named = |one: &Attribute| placeholder::in_template(text).any(|name| name == one.name);
    attributes
        .iter()
        .filter(|one| !is_named(one))
        .copied()
        .collect()
}

/// The JSON in `text`, in which `"{name}"` stands for the value of an attribute and `"{*}"` for `others`. A member
/// whose attribute has no value is left out, unless its removal has to be sent.
pub(super) fn filled(
    text: &str,
    attributes: &[Attribute],
    step: Transition<'_>,
    method: Method,
    others: Option<&Json>,
) -> Result<Json, Failure> {
    let json = Json::parse(text).map_err(|_| {
        Failure::new(
            "The operation's body template is not valid JSON. Report this to the provider's \
             maintainer.",
        )
    })?;
    let values = Values {
        attributes,
        step,
        method,
        others,
    };
    Ok(values.fill(json)?.unwrap_or(Json::Null))
}

/// The values that fill a template.
struct Values<'a> {
    attributes: &'a [Attribute],
    step: Transition<'a>,
    method: Method,
    others: Option<&'a Json>,
}

impl Values<'_> {
    fn fill(&self, json: Json) -> Result<Option<Json>, Failure> {
        Ok(Some(match json {
            Json::String(text) => return self.value(text),
            Json::Array(elements) => {
                let filled = elements.into_iter().map(|json| self.fill(json));
                let filled: Result<Vec<_>, _> = filled.collect();
                Json::Array(filled?.into_iter().flatten().collect())
            }
            Json::Object(members) => {
                let (mut spread, mut own) = (Vec::new(), Vec::new());
                for (name, member) in members {
                    match self.fill(member)? {
                        Some(Json::Object(inner)) if name == SPREAD => spread.extend(inner),
                        Some(member) => own.push((self.key(name)?, member)),
                        None => {}
                    }
                }
                spread.into_iter().chain(own).collect()
            }
            json => json,
        }))
    }

    fn key(&self, name: String) -> Result<String, Failure> {
        if let Some(selected) = self.part(&name) {
            return selected?
                .and_then(|key| key.scalar_text())
                .ok_or_else(|| keyed::unnamed(name.trim_matches(['{', '}'])));
        }
        match placeholder::address(&name)
            .filter(|one| named(one, self.attributes, self.step).is_some())
        {
            Some(address) => keyed::required_name(address, &[self.step.wanted, self.step.prior]),
            None => Ok(name),
        }
    }

    /// The value of `text`, if it is a placeholder for a part of a collection.
    fn part(&self, text: &str) -> Option<Result<Option<Json>, Failure>> {
        let (address, steps) = part::split(self.attributes, placeholder::address(text)?)?;
        let (attribute, change) = named(address, self.attributes, self.step)?;
        Some(part::select(attribute, known(change), steps))
    }

    fn value(&self, text: String) -> Result<Option<Json>, Failure> {
        if let Some(selected) = self.part(&text) {
            return selected;
        }
        let Self {
            attributes, step, ..
        } = *self;
        if let Some((attribute, part)) =
            placeholder::address(&text).and_then(|one| named(one, attributes, step))
        {
            let member = encode::member(attribute, &to_send(attribute, part), step.phase)?;
            return Ok(member.or_else(|| removed(attribute, part, self.method)));
        }
        Ok(match (edited(&text, attributes), self.others) {
            // The plan of such a request has only the element that it adds or removes.
            (Some(set), _) => match encode::member(set, step.of(set.name).wanted, step.phase)? {
                Some(Json::Array(mut elements)) => elements.pop(),
                _ => None,
            },
            (None, Some(others)) if text == OTHERS => Some(others.clone()),
            (None, _) => Some(Json::String(text)),
        })
    }
}

/// The value to send. A constant is in no plan, so it comes from the declaration.
fn to_send<'a>(attribute: &Attribute, part: Transition<'a>) -> Cow<'a, Value> {
    match attribute.is_shown() {
        true => Cow::Borrowed(known(part)),
        false => configured(attribute, part.wanted),
    }
}

/// The value to send. One that the API will recompute is still the prior one.
fn known<'a>(part: Transition<'a>) -> &'a Value {
    match part.wanted.is_unknown() {
        true => part.prior,
        false => part.wanted,
    }
}

/// The attribute at a dotted address, and its change.
fn named<'a>(
    address: &str,
    attributes: &'a [Attribute],
    step: Transition<'a>,
) -> Option<(&'a Attribute, Transition<'a>)> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let attribute = attributes.iter().find(|one| one.name == name)?;
    let part = step.of(name);
    match (rest, attribute.kind) {
        ("", _) => Some((attribute, part)),
        (_, Kind::Object(members)) => named(
            rest,
            members,
            Transition {
                wanted: known(part),
                ..part
            },
        ),
        _ => None,
    }
}

/// The set that a placeholder `{name.added}` or `{name.removed}` refers to.
fn edited<'a>(text: &str, attributes: &'a [Attribute]) -> Option<&'a Attribute> {
    let (name, edit) = text.strip_prefix('{')?.split_once('.')?;
    let set = attributes.iter().find(|attribute| attribute.name == name);
    set.filter(|_| matches!(edit, "added}" | "removed}"))
}

/// Whether the fixed body in `text` has the value of `attribute`, or of an attribute in it.
pub(super) fn mentions(text: &str, attribute: &Attribute) -> bool {
    placeholder::in_template(text).any(|address| match address.split_once('.') {
        Some((outer, _)) => {
            let is_part = || part::split(std::slice::from_ref(attribute), address).is_some();
            outer == attribute.name && (matches!(attribute.kind, Kind::Object(_)) || is_part())
        }
        None => address == attribute.name,
    })
}
