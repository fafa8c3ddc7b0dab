//! How an object is read: by a call of its own, or as an element of a list.

use super::envelope;
use super::paging;
use super::select::unmatched;
use crate::diagnostic::Sink;
use crate::infer::{self, Form, Proposal};
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{self, Attribute, AttributeMap, Kind, Presence, Reason};
use crate::naming;
use crate::openapi::{Api, Operation, Schema, Shape};
use crate::source::Position;
use std::collections::BTreeMap;

/// The call that reads an object, and the one whose path names it.
#[derive(Clone, Debug)]
pub struct Reading<'a> {
    pub call: &'a Operation,
    pub named: &'a Operation,
    /// Where the list is in the answer, and the schema of its elements, where `call` lists objects.
    pub listed: Option<(String, Position)>,
}

/// Decides how an object is read.
pub fn decide<'a>(
    api: &'a Api,
    proposal: &Proposal,
    own: Option<&ResourceMapping>,
) -> Result<Reading<'a>, String> {
    const UNREAD: &str = "no operation reads it";
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    if let Some(call) = at(proposal.read) {
        return Ok(Reading {
            call,
            named: call,
            listed: None,
        });
    }
    let (Form::Item, Some(list)) = (proposal.form, at(proposal.list)) else {
        return Err(UNREAD.to_owned());
    };
    let own_read = own.and_then(|own| own.read.as_ref());
    let own_list = own.and_then(|own| own.list.as_ref());
    let own = own_read.filter(|read| read.unwrap.is_some()).or(own_list);
    let named = at(proposal.delete).or(at(proposal.update)).ok_or(UNREAD)?;
    let listed = elements(api, list, own).ok_or(UNREAD)?;
    Ok(Reading {
        call: list,
        named,
        listed: Some(listed),
    })
}

/// The list in an answer: where it is, and the schema of its elements, when these are objects.
pub fn elements(
    api: &Api,
    list: &Operation,
    own: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    array(api, list, own)
        .filter(|(_, element)| matches!(infer::flat(api, element).shape, Shape::Object(_)))
}

/// The same when they are texts, numbers or booleans.
pub fn values(
    api: &Api,
    list: &Operation,
    own: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    array(api, list, own).filter(|(_, element)| infer::is_single(&infer::flat(api, element).shape))
}

fn array(
    api: &Api,
    list: &Operation,
    own: Option<&OperationMapping>,
) -> Option<(String, Position)> {
    let answer = list.success()?;
    let (pointer, element) = match own.and_then(|own| own.unwrap.as_ref()) {
        Some(_) => {
            let (pointer, inner) = envelope::answer(api, answer, &"".into(), own);
            let (below, element) = infer::elements_of_part(api, &inner)?;
            (pointer + &below, element)
        }
        None => infer::elements(api, answer).or_else(|| named_array(api, list, answer))?,
    };
    Some((pointer, element))
}

/// Of several arrays in a response, the one that is named like the collection.
fn named_array(api: &Api, list: &Operation, response: &Position) -> Option<(String, Position)> {
    let noun = |name: &str| Some(naming::singular(&naming::attribute(name).ok()?));
    let wanted = noun(infer::fixed_segments(&list.path).pop()?)?;
    let (outer, inner) =
        infer::payload(api, response).unwrap_or_else(|| (String::new(), response.clone()));
    let schema = api.schema(&inner);
    let named = schema
        .properties()
        .iter()
        .find(|one| noun(&one.name).as_ref() == Some(&wanted))?;
    match &api.schema(&named.schema).shape {
        Shape::Array(Some(element)) => Some((format!("{outer}/{}", named.name), element.clone())),
        _ => None,
    }
}

/// How the list goes on in which an object is looked for. What the mapping says wrongly of that is told
/// where all objects are listed.
pub fn pages(
    api: &Api,
    list: &Operation,
    own: Option<&ResourceMapping>,
    call: &mut model::Operation,
) {
    let own = own.and_then(|own| own.list.as_ref());
    paging::decide(api, list, own, call, &mut Sink::default());
}

/// What tells which element is the object: property → attribute. The mapping's word comes first, then
/// the property that the path's last parameter is found by.
pub fn among(
    reading: &Reading,
    element: &Schema,
    attributes: &AttributeMap,
    bound: &BTreeMap<String, String>,
    (own, sink): (Option<&OperationMapping>, &mut Sink),
) -> Result<BTreeMap<String, String>, String> {
    if let Some(own) = own.filter(|own| !own.same.is_empty()) {
        return Ok(said(own, element, attributes, sink));
    }
    let parameters = infer::parameters(&reading.named.path);
    let last = parameters.last().map(String::as_str).unwrap_or_default();
    let name = bound.get(last).cloned().unwrap_or_default();
    let wire = attributes.get(&name).map(|one| one.wire.clone());
    let of_attribute =
        wire.filter(|wire| wire.starts_with('/') || element.property(wire).is_some());
    let property = of_attribute.or_else(|| property(element, last));
    // The first part of a key such as `/tags/{type}/{value}`, which the list's path does not select.
    let unlisted = parameters
        .iter()
        .skip(infer::parameters(&reading.call.path).len());
    let others = unlisted
        .filter(|parameter| *parameter != last)
        .filter_map(|parameter| {
            let name = bound.get(parameter)?;
            let property = element.property(&attributes.get(name)?.wire)?;
            Some((property.name.clone(), name.clone()))
        });
    match property {
        Some(property) => Ok(others.chain([(property, name)]).collect()),
        None => Err(format!(
            "no operation reads one, and the elements of `{}` do not have its `{{{last}}}`",
            reading.call.call()
        )),
    }
}

/// Where no path names the object, what finds it in the list is all that identifies it: written with
/// another value, it would be a second object beside the first.
pub fn keys(reading: &Reading, among: &BTreeMap<String, String>, attributes: &mut AttributeMap) {
    let parameters = |call: &Operation| infer::parameters(&call.path).len();
    if parameters(reading.named) > parameters(reading.call) {
        return;
    }
    for name in among.values() {
        let key = attributes.get_mut(name);
        if let Some(key) = key.filter(|key| key.presence != Presence::Computed) {
            key.replaces = true;
            key.reasons.push(Reason {
                rule: "identity.where".to_owned(),
                because: "it tells the object from the others of its list".to_owned(),
            });
        }
    }
}

/// The property of an element that has the value of `parameter`: `user_id` is the `user_id` or the `id` of
/// the element. Another one would find nothing, and what is not found counts as gone.
pub fn property(element: &Schema, parameter: &str) -> Option<String> {
    const TAILS: [&str; 6] = ["id", "uuid", "name", "key", "slug", "code"];
    let name = naming::attribute(parameter).ok()?;
    if name.contains("_or_") {
        return None;
    }
    let tail = name.rsplit_once('_').map(|(_, tail)| tail);
    let tail = tail.filter(|tail| TAILS.contains(tail));
    let named = |wanted: &str| {
        let mut properties = element.properties().iter();
        let same = |name: &str| naming::attribute(name).is_ok_and(|name| name == wanted);
        properties.find(|property| same(&property.name))
    };
    let found = [Some(name.as_str()), tail]
        .into_iter()
        .flatten()
        .find_map(named);
    found.map(|property| property.name.clone())
}

/// What the mapping says that tells an element.
pub fn said(
    own: &OperationMapping,
    element: &Schema,
    attributes: &AttributeMap,
    sink: &mut Sink,
) -> BTreeMap<String, String> {
    let mut same = BTreeMap::new();
    for (property, name) in &own.same {
        let place = own.position.child("where").child(property);
        let first = property.trim_start_matches('/').split('/').next();
        let first = first.unwrap_or_default();
        let has_property = element.property(first).is_some();
        if !has_property {
            let known = element.properties().iter().map(|one| one.name.clone());
            let message = format!("the elements of the list have no property `{first}`");
            unmatched(sink, &place, message, first, known.collect());
        }
        if has_single(attributes, name) {
            if has_property {
                same.insert(property.clone(), name.clone());
            }
        } else {
            let single = |(name, _): (&String, &Attribute)| name.clone();
            let known = attributes.iter().map(single);
            let message = format!("the resource has no attribute `{name}` with a single value");
            unmatched(sink, &place, message, name, known.collect());
        }
    }
    same
}

/// Whether there is such an attribute, perhaps in an object, and it has a single value.
pub fn has_single(attributes: &AttributeMap, name: &str) -> bool {
    let (first, rest) = match name.split_once('.') {
        Some((first, rest)) => (first, Some(rest)),
        None => (name, None),
    };
    match (attributes.get(first).map(|one| &one.kind), rest) {
        (Some(Kind::Object(inner)), Some(rest)) => has_single(inner, rest),
        (Some(Kind::List(_) | Kind::Set(_) | Kind::Map(_) | Kind::Object(_)), None) => false,
        (Some(_), None) => true,
        _ => false,
    }
}

/// Why the list is read.
pub fn reason(reading: &Reading) -> Option<Reason> {
    reading.listed.as_ref()?;
    Some(Reason {
        rule: "read.list".to_owned(),
        because: format!(
            "no call reads one, and `{}` lists all of them",
            reading.call.call()
        ),
    })
}
