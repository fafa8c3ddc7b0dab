//! Values as data sources and ephemeral resources store them: only the attributes that responses have.

use super::chosen;
use crate::declaration::{Attribute, Kind};
use std::collections::BTreeMap;
use tfsdk::Value;

/// The attributes that responses have, as the schema of a data source shows them at every depth.
pub(crate) fn computed_object(
    attributes: &'static [Attribute],
    value: &Value,
) -> BTreeMap<String, Value> {
    let value = chosen(attributes, &Value::Null, value);
    attributes
        .iter()
        .filter(|attribute| attribute.returned && !attribute.write_only && attribute.is_shown())
        .map(|attribute| {
            let member = value.attribute(attribute.name).unwrap_or(&Value::Null);
            (attribute.name.to_owned(), computed(&attribute.kind, member))
        })
        .collect()
}

/// `response` as a data source stores it: no members that responses cannot be trusted to have.
pub(crate) fn computed(kind: &Kind, response: &Value) -> Value {
    computed_in(kind, response, false)
}

/// Objects in a collection of collections have a plain type, which has every member.
fn computed_in(kind: &Kind, response: &Value, is_plain: bool) -> Value {
    let shown = |element: &Kind, value| {
        computed_in(
            element,
            value,
            is_plain || !matches!(element, Kind::Object(_)),
        )
    };
    match (kind, response) {
        (Kind::Object(attributes), response @ Value::Object(_)) => {
            let response = chosen(attributes, &Value::Null, response);
            let members = attributes.iter().filter(|a| a.is_shown());
            Value::object(members.filter_map(|attribute| {
                let member = match attribute.returned && !attribute.write_only {
                    true => response.attribute(attribute.name).unwrap_or(&Value::Null),
                    false if is_plain => &Value::Null,
                    false => return None,
                };
                Some((
                    attribute.name,
                    computed_in(&attribute.kind, member, is_plain),
                ))
            }))
        }
        (Kind::List(element), Value::List(elements)) => {
            Value::list(elements.iter().map(|value| shown(element, value)))
        }
        (Kind::Set(element), Value::Set(elements)) => {
            Value::set(elements.iter().map(|value| shown(element, value)))
        }
        (Kind::Map(element), Value::Map(members)) => {
            let members = members.iter();
            Value::map(members.map(|(key, value)| (key.clone(), shown(element, value))))
        }
        (_, response) => response.clone(),
    }
}
