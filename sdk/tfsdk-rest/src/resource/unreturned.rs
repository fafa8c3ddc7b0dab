//! Attributes that answers never have. Null in the state means "not set" of an object that Terraform has
//! created, and "nobody knows" of one that it has imported.

use crate::declaration::Resource;
use tfsdk::resource::ModifyPlanResponse;
use tfsdk::{PrivateState, Step, Value};

/// Creates are marked and not imports, so that a state of unknown origin is never replaced for this.
const CREATED: &str = "created";

/// Remembers that what the configuration of a new object leaves out is not set.
pub(super) fn note_created(resource: &Resource, config: &Value, private: &mut PrivateState) {
    if unset(resource, config).next().is_some() {
        // Neither the key nor the JSON can be refused.
        let _ = private.set_key(CREATED, b"true");
    }
}

/// Setting a value that nobody knew is no reason to make a new object.
pub(super) fn spare_imported(
    resource: &Resource,
    prior: &Value,
    response: &mut ModifyPlanResponse,
) {
    if matches!(response.private.get_key(CREATED), Ok(Some(_))) {
        return;
    }
    response.requires_replace.retain(|path| match path.steps() {
        [Step::Attribute(name), ..] => unset(resource, prior).all(|unset| unset != &**name),
        _ => true,
    });
}

fn unset(resource: &Resource, object: &Value) -> impl Iterator<Item = &'static str> {
    let unreturned = resource.attributes.iter().filter(|one| !one.returned);
    let names = unreturned.map(|one| one.name);
    names.filter(|name| object.attribute(name).is_none_or(Value::is_null))
}
