//! Values as data sources and ephemeral resources store them: only the attributes that responses have.

use super::{chosen, collection, member};
use crate::declaration::{Attribute, Kind};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::collections::IntoMap;

/// The attributes of `value` that the schema of a data source has, at every depth.
pub(crate) fn computed_object(attributes: &[Attribute], value: &Value) -> BTreeMap<String, Value> {
    members(attributes, value, false)
}

/// Objects in a collection of collections have a plain type, which has every member.
fn members(attributes: &[Attribute], value: &Value, is_plain: bool) -> BTreeMap<String, Value> {
    let value = chosen(attributes, &Value::Null, value);
    let shown = attributes.iter().filter(|attribute| attribute.is_shown());
    let members = shown.filter_map(|attribute| {
        let own = match attribute.returned && !attribute.write_only {
            true => computed(&attribute.kind, member(&value, attribute.name), is_plain),
            false => is_plain.then_some(Value::Null)?,
        };
        Some((attribute.name.to_owned(), own))
    });
    members.into_map()
}

fn computed(kind: &Kind, value: &Value, is_plain: bool) -> Value {
    let element = kind.element().unwrap_or(kind);
    let are_elements_plain = is_plain || !matches!(element, Kind::Object(_));
    let inside = |one| computed(element, one, are_elements_plain);
    match (kind, value) {
        (Kind::Object(attributes), Value::Object(_)) => {
            Value::Object(members(attributes, value, is_plain))
        }
        (Kind::List(_), Value::List(all)) | (Kind::Set(_), Value::Set(all)) => {
            collection(kind, all.iter().map(inside).collect())
        }
        (Kind::Map(_), Value::Map(all)) => {
            Value::map(all.iter().map(|(key, one)| (key.clone(), inside(one))))
        }
        _ => value.clone(),
    }
}
