//! Attributes that answers never have. Null in the state means "not set" of an object that Terraform has
//! created, and "nobody knows" of one that it has imported.

use crate::declaration::{Kind, Resource};
use tfsdk::{PrivateState, Value};

/// Creates are marked and not imports, so that a state of unknown origin is never replaced for this.
const CREATED: &str = "created";

/// Remembers that what the configuration of a new object leaves out is not set.
pub(super) fn note_created(resource: &Resource, config: &Value, private: &mut PrivateState) {
    let is_nested = resource
        .attributes
        .iter()
        .any(|one| has_unreturned(&one.kind));
    if is_nested || unset(resource, config).next().is_some() {
        // Neither the key nor the JSON can be refused.
        let _ = private.set_key(CREATED, b"true");
    }
}

/// Whether a null in the state is known to mean "not set".
pub(super) fn was_created(private: &PrivateState) -> bool {
    matches!(private.get_key(CREATED), Ok(Some(_)))
}

fn has_unreturned(kind: &Kind) -> bool {
    match kind {
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => has_unreturned(element),
        Kind::Object(members) => members
            .iter()
            .any(|one| !one.returned || has_unreturned(&one.kind)),
        _ => false,
    }
}

fn unset(resource: &Resource, object: &Value) -> impl Iterator<Item = &'static str> {
    let unreturned = resource.attributes.iter().filter(|one| !one.returned);
    let names = unreturned.map(|one| one.name);
    names.filter(|name| object.attribute(name).is_none_or(Value::is_null))
}
