//! Finds envelopes: wrappers around the object in a body, as in `{"drink": {…}}` and `{"data": {…}, "errors": []}`.

use super::{Proposal, json_pointer};
use crate::lexicon::envelopes;
use crate::naming::fold;
use crate::openapi::{Api, Envelope, Object, Property, Shape};
use crate::source::{Pointer, Position, Tree};
use tfsdk_conventions::envelope::{is_generic, is_metadata, is_report, is_short_report};
use tfsdk_conventions::id;

/// Clues for recognising the object inside an envelope: its noun, and its schemas where it has no envelope.
#[derive(Clone, Debug, Default)]
pub struct Inside<'a> {
    pub noun: &'a str,
    schemas: Vec<Position>,
}

impl<'a> From<&'a str> for Inside<'a> {
    fn from(noun: &'a str) -> Self {
        Self {
            noun,
            schemas: Vec::new(),
        }
    }
}

/// The clues for a proposal's object, from the create's request and the list's elements.
pub fn inside<'a>(api: &Api, proposal: &'a Proposal) -> Inside<'a> {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let sent = at(proposal.create).and_then(|create| create.body()?.schema.as_ref());
    // A schema with one property may be an envelope itself.
    let sent = sent.map(|schema| super::flat(api, schema));
    let sent = sent.filter(|schema| schema.properties().len() > 1);
    let listed = at(proposal.list).and_then(|list| elements(api, list.success()?));
    let listed = listed.map(|(_, element)| super::flat(api, &element));
    let listed = listed.filter(|schema| schema.properties().len() > 1);
    Inside {
        noun: &proposal.noun,
        schemas: sent
            .into_iter()
            .chain(listed)
            .map(|schema| schema.position.clone())
            .collect(),
    }
}

/// The JSON Pointer to the object in a response, and its schema. Without an envelope, the pointer is empty.
pub fn unwrap(api: &Api, schema: &Position, object: &Inside<'_>) -> (String, Position) {
    match &api.envelope {
        Some(Envelope::Undocumented(outer)) => {
            let (below, inner) = unwrap_part(api, schema, object);
            (format!("{outer}{below}"), inner)
        }
        _ => payload(api, schema).unwrap_or_else(|| unwrap_part(api, schema, object)),
    }
}

/// The pointer and schema of the payload inside the API-wide response envelope, if there is one.
pub fn payload(api: &Api, schema: &Position) -> Option<(String, Position)> {
    match api.envelope.as_ref()? {
        Envelope::Undocumented(pointer) => Some((pointer.clone(), schema.clone())),
        Envelope::Documented(pointer) => {
            let inner = Pointer::parse(pointer)
                .segments()
                .try_fold(schema.clone(), |outer, name| {
                    Some(api.schema(&outer).property(&name)?.schema.clone())
                });
            Some((pointer.clone(), inner?))
        }
    }
}

/// Like [`unwrap`], but ignores the API-wide envelope.
pub fn unwrap_part(api: &Api, schema: &Position, object: &Inside<'_>) -> (String, Position) {
    match wrapper_property(api, schema, object, Siblings::Reports) {
        Some((name, inner)) => (json_pointer::of(&[name]), inner),
        None => (String::new(), schema.clone()),
    }
}

/// The property around the object in a request, and its schema.
pub fn wrap(api: &Api, schema: &Position, object: &Inside<'_>) -> (String, Position) {
    wrapper_property(api, schema, object, Siblings::Nothing)
        .unwrap_or_else(|| (String::new(), schema.clone()))
}

/// Whether `name` is an update mask, which lists the properties that an update changes.
pub fn is_mask(name: &str) -> bool {
    matches!(fold(name).as_str(), "updatemask" | "fieldmask")
}

/// Which properties an envelope may have besides the object and metadata such as links.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Siblings {
    /// None: the rule for requests.
    Nothing,
    /// Status reports such as `success` and `message`: the rule for responses.
    Reports,
}

/// The name and schema of the property that holds the object, if `schema` is an envelope.
fn wrapper_property(
    api: &Api,
    schema: &Position,
    object: &Inside<'_>,
    rule: Siblings,
) -> Option<(String, Position)> {
    let noun = object.noun;
    let outer = api.schema(schema);
    let Shape::Object(Object { properties, .. }) = &outer.shape else {
        return None;
    };
    // A vendor extension may mark the wrapped object.
    let marks = |property: &&Property| {
        let inner = api.schema(&property.schema);
        let mark = inner.extensions.get("x-speakeasy-entity");
        let name = mark.and_then(Tree::as_str).map(fold);
        name.is_some_and(|name| name == fold(noun) || is_generic(&property.name))
            && matches!(inner.shape, Shape::Object(_))
    };
    if api.reads_extensions()
        && !outer.extensions.contains_key("x-speakeasy-entity")
        && let Some(marked) = properties.iter().find(marks)
    {
        return Some((marked.name.clone(), marked.schema.clone()));
    }
    if let Some(payload) =
        payload_with_status_code(api, properties).filter(|_| rule == Siblings::Reports)
    {
        return Some((payload.name.clone(), payload.schema.clone()));
    }
    let reports =
        |name: &str| rule == Siblings::Reports && (is_report(name) || is_short_report(name));
    let is_the_object = |one: &Property| {
        fold(&one.name) == fold(noun) && object.schemas.contains(&api.schema(&one.schema).position)
    };
    let main = properties.iter().filter(|property| {
        let name = property.name.as_str();
        match rule {
            // A required sibling rules out an envelope: wrapping would omit it from the request.
            Siblings::Nothing
                if property.required
                    && !is_mask(name)
                    && !api.schema(&property.schema).read_only =>
            {
                return true;
            }
            // Beside the object, `version` is the version of the response's format and not a field.
            Siblings::Reports
                if name == "version"
                    && name != noun
                    && !object.schemas.contains(&outer.position)
                    && properties.iter().any(is_the_object) =>
            {
                return false;
            }
            _ => {}
        }
        !is_metadata(name) && !is_mask(name) && (!reports(name) || fold(name) == fold(noun))
    });
    let only = sole(main)?;
    let named = fold(&only.name) == fold(noun) || is_generic(&only.name);
    let inner = api.schema(&only.schema);
    let has_object_schema = object.schemas.contains(&inner.position);
    // In a request, a free-form map named like the object is an ordinary field.
    let is_object = match &inner.shape {
        Shape::Object(object) => {
            rule == Siblings::Reports || !object.properties.is_empty() || object.choice.is_some()
        }
        Shape::Union(_) => has_object_schema,
        _ => false,
    };
    let found = (named || has_object_schema || is_short_noun(api, only, noun)) && is_object;
    found.then(|| (only.name.clone(), only.schema.clone()))
}

/// Whether `property` is an object with an id, under the last word of the noun: the `model` of a `custom_model`.
pub fn is_short_noun(api: &Api, property: &Property, noun: &str) -> bool {
    let has_id = || {
        id::PLAIN
            .iter()
            .any(|id| api.schema(&property.schema).property(id).is_some())
    };
    noun.rsplit_once('_')
        .is_some_and(|(_, last)| last == property.name)
        && has_id()
}

/// The payload of a response that otherwise has only a status code and reports. It may be called `metadata`.
fn payload_with_status_code<'a>(api: &Api, properties: &'a [Property]) -> Option<&'a Property> {
    let is_code = |property: &Property| fold(&property.name) == "statuscode";
    let others = properties.iter().filter(|property| {
        let name = property.name.as_str();
        !is_code(property) && name != "type" && !is_report(name)
    });
    let only = sole(others)?;
    let is_named = only.name == "metadata" || is_generic(&only.name);
    let is_object = || !api.schema(&only.schema).properties().is_empty();
    (is_named && properties.iter().any(is_code) && is_object()).then_some(only)
}

/// A property that may hold the object: the only object with a fitting name, or else the only object.
pub fn possible(api: &Api, schema: &Position, noun: &str) -> Option<Property> {
    let outer = api.schema(schema);
    let objects = || {
        let properties = outer.properties().iter();
        properties.filter(|one| matches!(api.schema(&one.schema).shape, Shape::Object(_)))
    };

    let named = |name: &str| fold(name) == fold(noun) || is_generic(name);
    let is_incidental = |name: &str| is_metadata(name) || is_report(name);
    sole(objects().filter(|one| named(&one.name)))
        .or_else(|| sole(objects().filter(|one| !is_incidental(&one.name))))
        .cloned()
}

/// The pointer to the array in a list response, and the schema of its elements.
pub fn elements(api: &Api, schema: &Position) -> Option<(String, Position)> {
    let (outer, inner) = payload(api, schema).unwrap_or_else(|| (String::new(), schema.clone()));
    let (below, element) = elements_of_part(api, &inner)?;
    Some((outer + &below, element))
}

/// Like [`elements`], but ignores the API-wide envelope.
pub fn elements_of_part(api: &Api, schema: &Position) -> Option<(String, Position)> {
    let outer = api.schema(schema);
    match &outer.shape {
        Shape::Array(Some(element)) => Some((String::new(), element.clone())),
        Shape::Object(object) => {
            let arrays: Vec<_> = array_properties(api, &object.properties).collect();
            let pointer = |(name, element): &(&String, Position)| {
                Some((json_pointer::of(&[name]), element.clone()))
            };
            let main = arrays.iter().filter(|(name, _)| !is_metadata(name));
            match main.collect::<Vec<_>>().as_slice() {
                [only] => pointer(only),
                [] if is_payload_named_like_metadata(object, &arrays) => pointer(&arrays[0]),
                [] => {
                    // One level deeper: `{"result": {"beds": [...]}, "status": "ok"}`.
                    let (name, inner) =
                        wrapper_property(api, schema, &"".into(), Siblings::Reports)?;
                    let inner = api.schema(&inner);
                    let only = sole(array_properties(api, inner.properties()))?;
                    Some((format!("/{name}/{}", only.0), only.1))
                }
                // Of several arrays, take the only array of objects; the others hold names or notes.
                several => {
                    let several = several.iter().filter(|(_, element)| {
                        matches!(super::flat(api, element).shape, Shape::Object(_))
                    });
                    pointer(sole(several)?)
                }
            }
        }
        _ => None,
    }
}

/// Whether the only array is the payload despite a name such as `links`, because the response has nothing else.
fn is_payload_named_like_metadata(object: &Object, arrays: &[(&String, Position)]) -> bool {
    let [(name, _)] = arrays else { return false };
    let known = |name: &str| is_metadata(name) || is_report(name);
    let reports = |name: &str| envelopes::OUTCOME_FIELDS.contains(&name);
    let mut names = object.properties.iter().map(|one| one.name.as_str());
    envelopes::PAYLOADS_LIKE_METADATA.contains(&name.as_str())
        && names.all(|name| known(name) && !reports(name))
}

fn array_properties<'a>(
    api: &Api,
    all: &'a [Property],
) -> impl Iterator<Item = (&'a String, Position)> {
    all.iter()
        .filter_map(|one| match &api.schema(&one.schema).shape {
            Shape::Array(Some(element)) => Some((&one.name, element.clone())),
            _ => None,
        })
}

fn sole<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}
