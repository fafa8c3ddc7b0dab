//! Finds the write-only twins whose version stays, also in the elements of lists and maps. Such a value is no change, so
//! a partial update leaves out the collection around it.

use crate::declaration::Kind;
use crate::value::{member, pair};
use tfsdk::Value;

/// Gives the prior value `held` the `wanted` value of each such twin.
pub(super) fn hold_unchanged(kind: &Kind, wanted: &Value, held: &mut Value) {
    match (kind, wanted, held) {
        (Kind::Object(attributes), _, Value::Object(members)) => {
            for attribute in *attributes {
                let is_unchanged = attribute.twin_version(attributes).is_some_and(|version| {
                    let planned = member(wanted, version.name);
                    !planned.is_null() && members.get(version.name) == Some(planned)
                });
                let value = member(wanted, attribute.name);
                match members.get_mut(attribute.name) {
                    Some(own) if is_unchanged => own.clone_from(value),
                    Some(own) if attribute.kind.has(|one| one.write_only) => {
                        hold_unchanged(&attribute.kind, value, own);
                    }
                    _ => {}
                }
            }
        }
        (Kind::List(element), Value::List(all), Value::List(prior)) => {
            for (one, position) in all.iter().zip(pair(all, prior)) {
                if let Some(position) = position {
                    hold_unchanged(element, one, &mut prior[position]);
                }
            }
        }
        (Kind::Map(element), _, Value::Map(prior)) => {
            for (key, own) in prior {
                hold_unchanged(element, member(wanted, key), own);
            }
        }
        _ => {}
    }
}
