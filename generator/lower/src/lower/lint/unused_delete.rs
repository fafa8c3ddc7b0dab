//! Suggests a `delete` for a resource without one: an operation that seems to delete its objects, although inference
//! could not bind its key, or although it serves several kinds of object.

use crate::infer::evidence::fields;
use crate::infer::{self, Proposal};
use crate::lower::context::Context;
use crate::model::Resource;
use crate::naming;
use crate::openapi::{Method, Operation};
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

/// The value of the mapping's `delete`.
pub fn entry(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Value> {
    of_collection(context, proposal, resource).or_else(|| of_all_kinds(context, resource))
}

/// The only `DELETE` at the object's path without its kind: `/shelves/{name}` for `/shelves/jar/mirror/{name}`.
fn of_all_kinds(context: Context<'_>, resource: &Resource) -> Option<Value> {
    let own = &resource.operations.direct_read()?.path;
    let (kind, key) = own.rsplit_once('/')?;
    // An `{id}` may be that of the other collection.
    let is_specific = infer::parameters(key)
        .pop()
        .is_some_and(|name| !id::OPAQUE.contains(&naming::fold(&name).as_str()));
    let is_shared = |delete: &&Operation| {
        let Some((collection, last)) = delete.path.rsplit_once('/') else {
            return false;
        };
        let below = kind.strip_prefix(collection);
        delete.method == Method::Delete
            && last == key
            && below.is_some_and(|below| below.starts_with('/') && !below.contains('{'))
    };
    let mut deletes = context.api.operations.iter().filter(is_shared);
    let only = deletes.next().filter(|_| deletes.next().is_none())?;
    is_specific.then(|| only.call().into())
}

/// The only delete of the same collection, if it takes one key or a list of keys.
fn of_collection(context: Context<'_>, proposal: &Proposal, resource: &Resource) -> Option<Value> {
    let api = context.api;
    let (create, key) = (&api.operations[proposal.create?], resource.key()?);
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
        // The key is in the path.
        return true;
    };
    let inputs = members.iter().flat_map(|(_, place)| match place {
        Value::Object(inputs) => &inputs[..],
        _ => &[],
    });
    let Some(key) = resource.key() else {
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
