//! Finds the parent object's list or map that holds an `element` resource, and the key that identifies an element.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::reference::lookup::unmatched;
use crate::mapping::ElementMapping;
use crate::model::{Attribute, AttributeMap, Kind, PlanRule, Presence, Sent};
use crate::naming;
use crate::openapi::{Additional, Api, Operation, Property, Schema, Shape};
use crate::source::Position;
use std::rc::Rc;

/// The attribute for a value of a map that is no object.
const VALUE: &str = "value";

/// The schema of an element and, for a map, the property that holds an entry's value (empty if the value is the
/// element). For a list of keys, that is the key.
type Elements = (Rc<Schema>, Option<String>);

/// Finds the collection that the mapping's `element` names in the schema `parent` of `call`, or reports that it is
/// missing.
pub fn find(
    api: &Api,
    (call, parent): (&Operation, &Position),
    element: &ElementMapping,
    sink: &mut Sink,
) -> Option<Elements> {
    let name = &element.at.value;
    let found = elements(api, parent, name, &element.key.value);
    if found.is_none() {
        let message = format!(
            "the response of `{}` has no map, or list of objects, strings or integers, named `{name}`",
            call.call()
        );
        let flat = infer::flat(api, parent);
        let names = flat.properties().iter().map(|one| one.name.clone());
        let known = names.filter(|name| elements(api, parent, name, &element.key.value).is_some());
        unmatched(sink, &element.at.position, message, name, known.collect());
    }
    found
}

fn elements(api: &Api, parent: &Position, at: &str, key: &str) -> Option<Elements> {
    let collection = json_pointer::schema_at(api, parent, &json_pointer::normalize(at))?;
    let around = |name: &str, place: &Position| {
        let value = Property {
            name: name.to_owned(),
            required: true,
            schema: place.clone(),
        };
        (
            Rc::new(Schema::around(value, &collection)),
            Some(name.to_owned()),
        )
    };
    match &infer::flat(api, &collection).shape {
        Shape::Array(Some(place)) => {
            let element = infer::flat(api, place);
            match element.shape {
                Shape::Object(_) => Some((element, None)),
                Shape::String | Shape::Integer | Shape::Scalar(_) => Some(around(key, place)),
                _ => None,
            }
        }
        Shape::Object(object) => {
            let Additional::Schema(place) = &object.additional else {
                return None;
            };
            let value = infer::flat(api, place);
            if !value.properties().is_empty() {
                return Some((value, Some(String::new())));
            }
            Some(around(VALUE, place))
        }
        _ => None,
    }
}

/// Makes the attribute for the key of a map's entry, unless its value repeats the key.
pub fn add_key(
    attributes: &mut AttributeMap,
    element: &ElementMapping,
    noun: &str,
) -> Result<(), String> {
    let wire = &element.key.value;
    let repeated = attributes
        .values_mut()
        .find(|one| one.wire == *wire && wire != VALUE);
    if let Some(own) = repeated {
        if own.presence == Presence::Computed {
            (own.presence, own.sent) = (Presence::Required, Sent::Never);
        }
        return Ok(());
    }
    let name = naming::root_attribute(wire, noun)
        .ok()
        .map(|root| root.name);
    let name = name.filter(|name| !attributes.contains_key(name));
    let name = name.ok_or_else(|| format!("its `key` needs a name other than `{wire}`"))?;
    let key = Attribute {
        wire: wire.clone(),
        kind: Kind::String,
        presence: Presence::Required,
        sent: Sent::Never,
        description: "The key of the entry.".to_owned(),
        ..Attribute::default()
    };
    attributes.insert(name, key);
    Ok(())
}

/// The attribute that identifies an element. It must be configured: the whole parent is written, so no response shows
/// which key the API chose.
pub fn key(
    attributes: &mut AttributeMap,
    element: &ElementMapping,
    returned: &Schema,
    sink: &mut Sink,
) -> Result<String, String> {
    let wanted = &element.key.value;
    let single = |attribute: &Attribute| {
        matches!(
            attribute.kind,
            Kind::String | Kind::Scalar(_) | Kind::Integer
        )
    };
    let found = attributes
        .iter_mut()
        .find(|(_, attribute)| attribute.wire == *wanted && single(attribute));
    let Some((name, attribute)) = found else {
        let known = returned.properties().iter();
        let known = known.map(|property| property.name.clone()).collect();
        let message = format!("the elements have no scalar property `{wanted}`");
        unmatched(sink, &element.key.position, message, wanted, known);
        return Err("its elements have no identifying key".to_owned());
    };
    if attribute.presence == Presence::Computed {
        sink.push(
            Diagnostic::error(
                Code::MappingValue,
                format!("`{wanted}` is assigned by the API, so it cannot identify a new element"),
            )
            .at(&element.key.position, "")
            .help("name a configurable property"),
        );
    }
    attribute.presence = Presence::Required;
    attribute.plan = PlanRule::AsConfigured;
    attribute.replaces = true;
    attribute.default = None;
    attribute.reasons.push(infer::reason(
        "element.key",
        "the mapping makes it the key of the elements",
    ));
    Ok(name.clone())
}

/// Whether the collection is a list of strings or integers.
pub fn has_bare_keys(api: &Api, (element, entries): (&Schema, &Option<String>)) -> bool {
    entries.as_ref().is_some_and(|one| !one.is_empty())
        && matches!(api.schema(&element.position).shape, Shape::Array(_))
}
