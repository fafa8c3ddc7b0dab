//! An operation beside the create that seems to delete the object, although inference could not address it.

use crate::infer::Proposal;
use crate::infer::evidence::{self, fields};
use crate::model::Resource;
use crate::openapi::Api;
use tfsdk_conventions::suggestion::Value;

/// The value of the mapping's `delete`, if there is one such operation and it takes one key or a list of keys.
pub fn entry(api: &Api, proposal: &Proposal, resource: &Resource) -> Option<Value> {
    let (create, key) = (&api.operations[proposal.create?], resource.import.last()?);
    let mut all = (api.operations.iter()).filter(|one| evidence::deletes_from(create, one));
    let delete = all.next().filter(|_| all.next().is_none())?;
    let mut inputs = fields::inputs(api, delete);
    inputs.retain(|one| one.key().is_some());
    if inputs.len() > 1 {
        inputs.retain(|one| one.is_required);
    }
    let [input] = <[_; 1]>::try_from(inputs).ok()?;
    let named = input
        .key()
        .filter(|name| resource.attributes.contains_key(name));
    let value = Value::from(format!("{{{}}}", named.as_ref().unwrap_or(key)));
    let value = match input.is_scalar {
        true => value,
        false => Value::list([value]),
    };
    let place = if input.is_in_query { "query" } else { "body" };
    Some(Value::object([
        ("call", delete.call().into()),
        (place, Value::object([(input.name, value)])),
    ]))
}
