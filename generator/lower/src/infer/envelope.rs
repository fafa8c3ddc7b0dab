//! Objects around the object: `{"drink": {…}}`, `{"data": {…}, "errors": []}`.

use super::{Proposal, json_pointer};
use crate::naming::fold;
use crate::openapi::{Api, Envelope, Object, Property, Shape};
use crate::source::{Pointer, Position, Tree};
use tfsdk_conventions::envelope::{is_generic, is_metadata, is_report, is_short_report};
use tfsdk_conventions::id;

/// What the object inside an envelope is known by: its noun, and the schemas that calls name without
/// an envelope.
#[derive(Clone, Debug, Default)]
pub struct Inside<'a> {
    pub noun: &'a str,
    kinds: Vec<Position>,
}

impl<'a> From<&'a str> for Inside<'a> {
    fn from(noun: &'a str) -> Self {
        Self {
            noun,
            kinds: Vec::new(),
        }
    }
}

/// What is known of a proposal's object: what a create takes, and what a list has elements of.
pub fn inside<'a>(api: &Api, proposal: &'a Proposal) -> Inside<'a> {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let sent = at(proposal.create).and_then(|create| create.body()?.schema.as_ref());
    // What has but one property may be an envelope itself.
    let sent = sent.map(|schema| super::flat(api, schema));
    let sent = sent.filter(|schema| schema.properties().len() > 1);
    let listed = at(proposal.list).and_then(|list| elements(api, list.success()?));
    let listed = listed.map(|(_, element)| super::flat(api, &element));
    let listed = listed.filter(|schema| schema.properties().len() > 1);
    Inside {
        noun: &proposal.noun,
        kinds: sent
            .into_iter()
            .chain(listed)
            .map(|schema| schema.position.clone())
            .collect(),
    }
}

/// The property that holds the object in an answer, and its schema; the whole when there is none.
pub fn unwrap(api: &Api, schema: &Position, object: &Inside<'_>) -> (String, Position) {
    match &api.envelope {
        Some(Envelope::Undocumented(outer)) => {
            let (below, inner) = unwrap_part(api, schema, object);
            (format!("{outer}{below}"), inner)
        }
        _ => payload(api, schema).unwrap_or_else(|| unwrap_part(api, schema, object)),
    }
}

/// What a response has inside the envelope of all responses, and where.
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

/// As `unwrap`, of a part of a response.
pub fn unwrap_part(api: &Api, schema: &Position, object: &Inside<'_>) -> (String, Position) {
    match envelope(api, schema, object, Beside::Reports) {
        Some((name, inner)) => (json_pointer::of(&[name]), inner),
        None => (String::new(), schema.clone()),
    }
}

/// The property around the object in a request, and its schema.
pub fn wrap(api: &Api, schema: &Position, object: &Inside<'_>) -> (String, Position) {
    match envelope(api, schema, object, Beside::Nothing) {
        Some((name, inner)) => (name, inner),
        None => (String::new(), schema.clone()),
    }
}

/// Whether a property or parameter says which properties an update changes.
pub fn is_mask(name: &str) -> bool {
    fold(name) == "updatemask"
}

/// What an envelope may have beside the object and links, errors and such.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Beside {
    Nothing,
    Reports,
}

fn envelope(
    api: &Api,
    schema: &Position,
    object: &Inside<'_>,
    beside: Beside,
) -> Option<(String, Position)> {
    let noun = object.noun;
    let outer = api.schema(schema);
    let Shape::Object(Object { properties, .. }) = &outer.shape else {
        return None;
    };
    // A vendor's extension may mark the object that the envelope is around.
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
    if let Some(payload) = beside_status_code(api, properties).filter(|_| beside == Beside::Reports)
    {
        return Some((payload.name.clone(), payload.schema.clone()));
    }
    let is_short = |name: &str| api.has_short_reports && is_short_report(name);
    let reports = |name: &str| beside == Beside::Reports && (is_report(name) || is_short(name));
    let is_the_object = |one: &Property| {
        fold(&one.name) == fold(noun) && object.kinds.contains(&api.schema(&one.schema).position)
    };
    let mut main = properties.iter().filter(|property| {
        let name = property.name.as_str();
        match beside {
            // Wrapping would leave it out of the request.
            Beside::Nothing
                if property.required
                    && !is_mask(name)
                    && !api.schema(&property.schema).read_only =>
            {
                return true;
            }
            // The version of the response's format.
            Beside::Reports
                if name == "version"
                    && name != noun
                    && !object.kinds.contains(&outer.position)
                    && properties.iter().any(is_the_object) =>
            {
                return false;
            }
            _ => {}
        }
        !is_metadata(name) && !is_mask(name) && (!reports(name) || fold(name) == fold(noun))
    });
    let (only, None) = (main.next()?, main.next()) else {
        return None;
    };
    let named = fold(&only.name) == fold(noun) || is_generic(&only.name);
    let inner = api.schema(&only.schema);
    let known = object.kinds.contains(&inner.position);
    // What a request takes may be a map or anything: a field then, that is called like the object.
    let is_object = match &inner.shape {
        Shape::Object(object) => {
            beside == Beside::Reports || !object.properties.is_empty() || object.choice.is_some()
        }
        Shape::Union(_) => known,
        _ => false,
    };
    let found = (named || known || is_short_noun(api, only, noun)) && is_object;
    found.then(|| (only.name.clone(), only.schema.clone()))
}

/// Whether `property` is an object with an id, under the last word of the noun: the `model` of a `custom_model`.
pub fn is_short_noun(api: &Api, property: &Property, noun: &str) -> bool {
    let has_id = || {
        id::PLAIN
            .iter()
            .any(|id| api.schema(&property.schema).property(id).is_some())
    };
    api.has_short_reports
        && noun
            .rsplit_once('_')
            .is_some_and(|(_, last)| last == property.name)
        && has_id()
}

/// The object in an answer that has the status code of the call and only reports beside it. It may be
/// called `metadata` there, which elsewhere stands beside the object.
fn beside_status_code<'a>(api: &Api, properties: &'a [Property]) -> Option<&'a Property> {
    let is_code = |property: &Property| fold(&property.name) == "statuscode";
    let mut others = properties.iter().filter(|property| {
        let name = property.name.as_str();
        !is_code(property) && name != "type" && !is_report(name)
    });
    let (only, None) = (others.next()?, others.next()) else {
        return None;
    };
    let is_named = only.name == "metadata" || is_generic(&only.name);
    let is_object = || !api.schema(&only.schema).properties().is_empty();
    (is_named && properties.iter().any(is_code) && is_object()).then_some(only)
}

/// The property that may hold the object, by its name and type alone: the only one of its kind, or the
/// only object in an answer.
pub fn possible(api: &Api, schema: &Position, noun: &str) -> Option<Property> {
    let outer = api.schema(schema);
    let objects = || {
        let properties = outer.properties().iter();
        properties.filter(|one| matches!(api.schema(&one.schema).shape, Shape::Object(_)))
    };
    let only =
        |mut found: Box<dyn Iterator<Item = &Property> + '_>| match (found.next(), found.next()) {
            (Some(only), None) => Some(only.clone()),
            _ => None,
        };
    let named = |name: &str| fold(name) == fold(noun) || is_generic(name);
    let beside = |name: &str| is_metadata(name) || is_report(name);
    only(Box::new(objects().filter(|one| named(&one.name))))
        .or_else(|| only(Box::new(objects().filter(|one| !beside(&one.name)))))
}

/// Where the array of a list's answer is, and the schema of its elements.
pub fn elements(api: &Api, schema: &Position) -> Option<(String, Position)> {
    let (outer, inner) = payload(api, schema).unwrap_or_else(|| (String::new(), schema.clone()));
    let (below, element) = elements_of_part(api, &inner)?;
    Some((outer + &below, element))
}

/// As `elements`, of a part of a response.
pub fn elements_of_part(api: &Api, schema: &Position) -> Option<(String, Position)> {
    let outer = api.schema(schema);
    match &outer.shape {
        Shape::Array(Some(element)) => Some((String::new(), element.clone())),
        Shape::Object(object) => {
            let arrays: Vec<_> = (object.properties.iter())
                .filter_map(|property| match &api.schema(&property.schema).shape {
                    Shape::Array(Some(element)) => Some((&property.name, element.clone())),
                    _ => None,
                })
                .collect();
            let pointer = |(name, element): &(&String, Position)| {
                Some((json_pointer::of(&[name]), element.clone()))
            };
            let main = arrays.iter().filter(|(name, _)| !is_metadata(name));
            match main.collect::<Vec<_>>().as_slice() {
                [only] => pointer(only),
                [] if is_lone(object, &arrays) => pointer(&arrays[0]),
                [] => {
                    // One level deeper: `{"result": {"beds": [...]}, "status": "ok"}`.
                    let (name, inner) = envelope(api, schema, &"".into(), Beside::Reports)?;
                    let inner = api.schema(&inner);
                    let mut arrays = inner.properties().iter().filter_map(|property| {
                        match &api.schema(&property.schema).shape {
                            Shape::Array(Some(element)) => Some((&property.name, element.clone())),
                            _ => None,
                        }
                    });
                    let (only, None) = (arrays.next()?, arrays.next()) else {
                        return None;
                    };
                    Some((format!("/{name}/{}", only.0), only.1))
                }
                // Beside the objects stand names or notes.
                several => {
                    let mut several = several.iter().filter(|(_, element)| {
                        matches!(super::flat(api, element).shape, Shape::Object(_))
                    });
                    let (only, None) = (several.next()?, several.next()) else {
                        return None;
                    };
                    pointer(only)
                }
            }
        }
        _ => None,
    }
}

/// Whether the only array in an answer has a name that otherwise stands beside an object, and there is
/// none that it stands beside.
fn is_lone(object: &Object, arrays: &[(&String, Position)]) -> bool {
    const LISTED: [&str; 3] = ["actions", "links", "messages"];
    let [(name, _)] = arrays else { return false };
    let known = |name: &str| is_metadata(name) || is_report(name);
    let reports = |name: &str| ["success", "errors", "error"].contains(&name);
    let mut names = object.properties.iter().map(|one| one.name.as_str());
    LISTED.contains(&name.as_str()) && names.all(|name| known(name) && !reports(name))
}
