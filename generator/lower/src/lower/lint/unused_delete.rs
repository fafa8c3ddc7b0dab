//! Suggests a `delete` for a resource without one: an operation of the same collection that seems to delete objects,
//! although inference could not bind its key.

use crate::infer::Proposal;
use crate::infer::evidence::fields;
use crate::lower::context::Context;
use crate::model::Resource;
use crate::naming;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

/// The value of the mapping's `delete`, if there is one such operation and it takes one key or a list of keys.
pub fn entry(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Value> {
    let api = context.api;
    let (create, key) = (&api.operations[proposal.create?], resource.import.last()?);
    let [delete] = context.collection_deletes.beside(api, create)[..] else {
        return None;
    };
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

/// Whether the input that an [`entry`] fills is named like the key or the objects. Under any other name, the request may
/// delete nothing or everything, so it is not offered.
pub fn names_key(entry: &Value, resource: &Resource) -> bool {
    let Value::Object(members) = entry else {
        return false;
    };
    let inputs = members.iter().flat_map(|(_, place)| match place {
        Value::Object(inputs) => &inputs[..],
        _ => &[],
    });
    let Some(key) = resource.import.last() else {
        return false;
    };
    // A key in the path of the create may be that of the parent.
    let mut parents = resource.operations.create.path_parameters.values();
    let is_own_key = parents.all(|parent| parent != key);
    let mut names = inputs.filter_map(|(name, _)| naming::attribute(name).ok());
    names.any(|name| {
        let last = naming::singular(name.rsplit('_').next().unwrap_or_default());
        let is_noun = naming::fold(&resource.at).contains(&last);
        id::KEYS.contains(&last.as_str()) || key.ends_with(&last) || is_noun && is_own_key
    })
}
