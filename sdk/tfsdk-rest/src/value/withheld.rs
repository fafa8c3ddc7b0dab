//! Reads the two marks that `resource::wrappers::twins` puts beside a secret whose write-only twin is in use.
//!
//! | Set in the object | Means that `password` is |
//! | --- | --- |
//! | `password_wo` | *Withheld*: no state gets it, so a refresh does not compare it, and the memory has nothing of it |
//! | `password_wo_version` | *Unavailable*: it is null, although the object keeps a value. No request may erase that |

use super::{elements, member, put};
use crate::declaration::{Attribute, Kind};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::twin;

pub(crate) fn is_withheld(secret: &Attribute, object: &Value) -> bool {
    secret.has_twin() && !member(object, &twin::name(secret.name)).is_null()
}

pub(crate) fn is_unavailable(secret: &Attribute, object: &Value) -> bool {
    secret.has_twin() && !member(object, &twin::version_name(secret.name)).is_null()
}

/// The secrets that are unavailable anywhere in `value`.
pub(crate) fn unavailable(kind: &Kind, value: &Value) -> Vec<&'static Attribute> {
    if !kind.has(|attribute| attribute.has_twin()) {
        return Vec::new();
    }
    if let Some(element) = kind.element() {
        let entries = value.as_map().into_iter().flat_map(BTreeMap::values);
        let all = entries.chain(elements(value));
        return all.flat_map(|inner| unavailable(element, inner)).collect();
    }
    let mut found = Vec::new();
    for attribute in kind.members() {
        if is_unavailable(attribute, value) {
            found.push(attribute);
        }
        found.extend(unavailable(&attribute.kind, member(value, attribute.name)));
    }
    found
}

/// `value` as a refresh has it: with null for each withheld secret.
pub(crate) fn without_withheld(kind: &Kind, value: &Value) -> Value {
    let mut value = value.clone();
    if kind.has(|attribute| attribute.has_twin()) {
        clear(kind, &mut value);
    }
    value
}

fn clear(kind: &Kind, value: &mut Value) {
    match (kind, value) {
        (Kind::Object(attributes), object) => {
            for attribute in *attributes {
                if is_withheld(attribute, object) {
                    put(object, attribute.name, Value::Null);
                }
                let members = object.as_object_mut();
                if let Some(inner) = members.and_then(|members| members.get_mut(attribute.name)) {
                    clear(&attribute.kind, inner);
                }
            }
        }
        (Kind::List(element), Value::List(elements)) => {
            elements.iter_mut().for_each(|inner| clear(element, inner));
        }
        (Kind::Map(element), Value::Map(entries)) => {
            entries.values_mut().for_each(|inner| clear(element, inner));
        }
        _ => {}
    }
}
