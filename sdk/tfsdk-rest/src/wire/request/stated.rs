//! Builds the bodies that a declaration spells out as a JSON template with placeholders.

use super::decision::{Decision, Transition};
use super::view::View;
use super::{Element, Others, encode, part};
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::failure::Failure;
use crate::value::pointer;
use crate::wire::keyed;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::{self, ElementEdit, OTHERS, SPREAD, Side};

/// The template around the usual body, if it has `"{*}"`.
pub(super) fn frame(operation: &Operation) -> Option<&'static str> {
    match operation.body {
        Body::Fixed(text) if placeholder::has_others(text) => Some(text),
        _ => None,
    }
}

/// The values that fill a template.
pub(super) struct Values<'a> {
    pub attributes: &'a [Attribute],
    pub step: Transition<'a>,
    pub view: View,
    pub others: Others<'a>,
    /// What `"{*}"` stands for.
    pub rest: Option<&'a Json>,
    /// What `"{pools.to-add}"` and its like stand for.
    pub element: Option<&'a Element>,
    pub decision: &'a Decision,
}

impl Values<'_> {
    /// The JSON in `text`, in which `"{name}"` stands for the value of an attribute. A member whose attribute has no
    /// value is left out, unless its removal has to be sent.
    pub(super) fn filled(&self, text: &str) -> Result<Json, Failure> {
        let json = Json::parse(text).map_err(|_| {
            Failure::new(
                "The operation's body template is not valid JSON. Report this to the provider's \
                 maintainer.",
            )
        })?;
        Ok(self.fill(json)?.unwrap_or(Json::Null))
    }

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
        let path = placeholder::address(text)?;
        if let Some(((list, _, member), element)) = ElementEdit::parse(path).zip(self.element) {
            let list = self
                .attributes
                .iter()
                .find(|attribute| attribute.name == list)?;
            return Some(element.json(list, member, self.others));
        }
        let (address, steps) = part::split(self.attributes, path)?;
        let (attribute, change, _) = named(address, self.attributes, self.step)?;
        Some(part::select(attribute, change.known().wanted, steps))
    }

    fn value(&self, text: String) -> Result<Option<Json>, Failure> {
        if let Some((address, side)) =
            placeholder::address(&text).and_then(|path| side(path, self.attributes))
        {
            let step = match side {
                Side::Old => self.step.between(self.step.prior, self.step.prior),
                Side::New => self.step,
            };
            return Values { step, ..*self }.value(format!("{{{address}}}"));
        }
        if let Some(selected) = self.part(&text) {
            return selected;
        }
        let (attributes, step) = (self.attributes, self.step);
        if let Some((attribute, part, place)) =
            placeholder::address(&text).and_then(|one| named(one, attributes, step))
        {
            if self.decision.is_spared(attribute)
                && attributes.iter().any(|top| std::ptr::eq(top, attribute))
            {
                return Ok(None);
            }
            // A placeholder may be in an array, which no patch merges.
            let view = if self.view == View::Merge {
                View::Top
            } else {
                self.view
            };
            let mut json = encode::defaulted(attribute, part.known(), view)?;
            json.iter_mut()
                .for_each(|json| self.others.add_to(json, &place));
            return json
                .map(|json| self.others.converted(json, &place))
                .transpose();
        }
        Ok(match (edited(&text, attributes), self.rest) {
            // The plan of such a request has only the element that it adds or removes.
            (Some(set), _) => {
                let json = encode::member(set, step.of(set.name), View::Whole)?;
                match self
                    .others
                    .converted(json.unwrap_or_default(), &pointer::in_request(set))?
                {
                    Json::Array(mut elements) => elements.pop(),
                    other => Some(other).filter(|json| !json.is_null()),
                }
            }
            (None, Some(rest)) if text == OTHERS => Some(rest.clone()),
            (None, _) => Some(Json::String(text)),
        })
    }
}

/// The attribute and the side in a `path` such as `name.old-value`. In a map or a document, that step is a key.
pub(super) fn side<'a>(path: &'a str, attributes: &[Attribute]) -> Option<(&'a str, Side)> {
    let (address, side) = Side::parse(path)?;
    let mut members = attributes;
    for step in address.split('.') {
        let attribute = members.iter().find(|attribute| attribute.name == step)?;
        if matches!(attribute.kind, Kind::Map(_) | Kind::Json | Kind::Dynamic) {
            return None;
        }
        members = attribute.kind.members();
    }
    Some((address, side))
}

/// The attribute at a dotted address, its change, and its pointer in a request.
pub(super) fn named<'a>(
    address: &str,
    attributes: &'a [Attribute],
    step: Transition<'a>,
) -> Option<(&'a Attribute, Transition<'a>, String)> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let attribute = attributes.iter().find(|one| one.name == name)?;
    let (part, place) = (step.of(name), pointer::in_request(attribute));
    match (rest, attribute.kind) {
        ("", _) => Some((attribute, part, place)),
        (_, Kind::Object(members)) => {
            let (attribute, part, inner) = named(rest, members, part.known())?;
            Some((attribute, part, place + &inner))
        }
        _ => None,
    }
}

/// The set that a placeholder `{name.added}` or `{name.removed}` refers to.
fn edited<'a>(text: &str, attributes: &'a [Attribute]) -> Option<&'a Attribute> {
    let (name, edit) = text.strip_prefix('{')?.split_once('.')?;
    let set = attributes.iter().find(|attribute| attribute.name == name);
    set.filter(|_| matches!(edit, "added}" | "removed}"))
}

/// For each placeholder of `text` that selects the last of `chain`, a part of it or something around it: how many
/// attributes of `chain` it names.
pub(super) fn depths(text: &str, chain: &[&Attribute]) -> impl Iterator<Item = usize> {
    let addresses = placeholder::in_template(text).filter(|one| ElementEdit::parse(one).is_none());
    addresses.filter_map(move |address| {
        let mut steps = address.split('.');
        for (depth, attribute) in chain.iter().enumerate() {
            match steps.next() {
                None => return Some(depth),
                Some(step) if step != attribute.name => return None,
                Some(_) if matches!(attribute.kind, Kind::Object(_)) => {}
                Some(_) if matches!(steps.next(), Some("added" | "removed")) => return None,
                Some(_) => return Some(depth + 1),
            }
        }
        Some(chain.len())
    })
}
