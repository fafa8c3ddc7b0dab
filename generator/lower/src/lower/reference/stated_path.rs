//! Resolves operation paths in the mapping that differ from the document's: with attribute names for parameters, with
//! constants for parameters (`/zones/main/records`), or wholly undocumented.
//!
//! A path with constants becomes a *narrowed* copy of its operation, which is withheld from inference.
//! `selection::constants` gives it to the resource.

use crate::infer;
use crate::mapping::{Mapping, OperationMapping};
use crate::model::Slot;
use crate::openapi::{
    Api, Location, MediaType, Method, Operation, Parameter, RequestBody, Schema, Written,
};
use std::collections::BTreeMap;
use tfsdk_conventions::placeholder;

/// Each parameter of `operation` that `call` replaces, with what it has there. `None` if `call` is another operation.
fn replacements<'a>(call: &'a str, operation: &'a Operation) -> Option<Vec<(&'a str, &'a str)>> {
    let (method, path) = call.split_once(' ')?;
    if method != operation.method.as_str()
        || path.matches('/').count() != operation.path.matches('/').count()
    {
        return None;
    }
    // A lock may keep other names for the parameters than the document has.
    let is_documented = |written: String| {
        written.contains('{') && !operation.path.ends_with(&written) && path.ends_with(&written)
    };
    if is_documented(operation.position.pointer.parent().last())
        && infer::key(path) == infer::key(&operation.path)
    {
        return Some(Vec::new());
    }
    let pairs = operation
        .path
        .split('/')
        .zip(path.split('/'))
        .filter(|(own, stated)| own != stated);
    pairs
        .map(|(own, stated)| {
            let (before, rest) = own.split_once('{')?;
            let (parameter, after) = rest.split_once('}').filter(|_| !rest.contains('{'))?;
            let stated = stated.strip_prefix(before)?.strip_suffix(after)?;
            let is_constant = before.is_empty()
                && after.is_empty()
                && !stated.is_empty()
                && !stated.contains(['{', '}', '?', '#']);
            (is_constant || placeholder::address(stated).is_some()).then_some((parameter, stated))
        })
        .collect()
}

/// The attributes that `call` names, by path parameter, if it is `operation`.
pub fn attributes(call: &str, operation: &Operation) -> Option<BTreeMap<String, String>> {
    let all = replacements(call, operation)?.into_iter();
    all.map(|(parameter, stated)| {
        Some((
            parameter.to_owned(),
            placeholder::address(stated)?.to_owned(),
        ))
    })
    .collect()
}

/// Like [`attributes`], for an operation entry of the mapping.
pub fn bound(entry: Option<&OperationMapping>, operation: &Operation) -> BTreeMap<String, String> {
    entry
        .and_then(|entry| attributes(entry.named()?, operation))
        .unwrap_or_default()
}

/// Adds the operations that the mapping calls with a constant in the path, or marks as `undocumented`. The former come
/// last, and are withheld from inference.
pub fn add_operations(api: &mut Api, mapping: &Mapping) {
    for entry in mapping.calls() {
        let Some(call) = entry
            .named()
            .filter(|call| super::lookup::index(api, call).is_none())
        else {
            continue;
        };
        let narrowed = |is_confirmed| {
            let mut all = api.operations.iter();
            all.find_map(|one| {
                Some((
                    with_constants(api, call, one, is_confirmed)?,
                    one.path.clone(),
                ))
            })
        };
        let confirmed = || {
            let (operation, origin) = narrowed(entry.undocumented)?;
            let position = entry.position.child("undocumented");
            Some((
                Operation {
                    position,
                    ..operation
                },
                origin,
            ))
        };
        if let Some((operation, origin)) = narrowed(false).or_else(confirmed) {
            withhold(api, operation, &origin);
        } else if let Some(operation) = undocumented(api, call, entry) {
            (api.operations).insert(infer::proposable(api).len(), operation);
        }
    }
}

/// Adds `call`, which has constants for parameters of the operation at `origin`, unless it exists.
pub fn narrow(api: &mut Api, origin: usize, call: &str) {
    let origin = &api.operations[origin];
    if let Some(operation) = with_constants(api, call, origin, false)
        && super::lookup::index(api, call).is_none()
    {
        withhold(api, operation, &origin.path.clone());
    }
}

fn withhold(api: &mut Api, operation: Operation, origin: &str) {
    let origin = documented(api, origin);
    api.narrowed.insert(operation.path.clone(), origin);
    api.operations.push(operation);
    api.withheld += 1;
}

/// `path` with the document's parameters in place of the mapping's constants. `operation::keys` may have appended
/// `/-/{key}` to it.
pub fn documented(api: &Api, path: &str) -> String {
    let found = api.narrowed.get(path).cloned().or_else(|| {
        let (own, keys) = path.split_once("/-/{")?;
        Some(format!("{}/-/{{{keys}", api.narrowed.get(own)?))
    });
    found.unwrap_or_else(|| path.to_owned())
}

/// The document's operation of which the one at `index` is a copy with constants.
pub fn origin(api: &Api, index: usize) -> Option<usize> {
    let own = &api.operations[index];
    let path = api.narrowed.get(&own.path)?;
    let mut all = api.operations.iter();
    all.position(|one| one.method == own.method && one.path == *path)
}

/// Each parameter of `path`, with the one of `other` that it means. The constants of the mapping take part as the
/// document's parameters, and are then left out.
pub fn counterparts(api: &Api, path: &str, other: &str) -> Vec<(String, Option<String>)> {
    let [slots, others] = [path, other].map(|path| Slot::all(&documented(api, path)));
    let [own, of_other] = [path, other].map(infer::parameters);
    let meant = Slot::align(&slots, &others).into_iter().map(|to| {
        let name = &others[to?].name;
        of_other.contains(name).then(|| name.clone())
    });
    let names = slots.into_iter().map(|slot| slot.name);
    names
        .zip(meant)
        .filter(|(name, _)| own.contains(name))
        .collect()
}

/// Whether a parameter of a list's path is the `key` of its objects. A list selects by parents, so the collection alone
/// does not make `{location}` in `/boxes/{location}` the key of `/sites/{site}/boxes/{name}`.
pub fn lists_by_key(slot: &Slot, key: &Slot) -> bool {
    slot.prefix == key.prefix || slot.is_named_as(key)
}

/// Whether one of the paths has a constant of the mapping where the other has a parameter.
pub fn are_mixed(api: &Api, one: &str, other: &str) -> bool {
    let mut segments = one.split('/').zip(other.split('/'));
    let is_narrowed = |path: &str| documented(api, path) != path;
    (is_narrowed(one) || is_narrowed(other))
        && segments.any(|(own, other)| own.contains('{') != other.contains('{'))
}

/// A copy of `operation` with the constants of `call`. A misspelled last segment would address another object, so a
/// word there needs `is_confirmed`, unless the parameter lists it.
fn with_constants(
    api: &Api,
    call: &str,
    operation: &Operation,
    is_confirmed: bool,
) -> Option<Operation> {
    let mut constants = replacements(call, operation)?;
    constants.retain(|(_, stated)| !stated.starts_with('{'));
    let mut narrowed = Operation {
        id: None,
        ..operation.clone()
    };
    for (parameter, constant) in constants {
        let segment = format!("{{{parameter}}}");
        let is_last = operation.path.trim_end_matches('/').ends_with(&segment);
        if is_last && !is_confirmed && !is_value(api, operation, parameter, constant) {
            return None;
        }
        narrowed.path = narrowed.path.replace(&segment, constant);
        narrowed
            .parameters
            .retain(|one| one.location != Location::Path || one.name != parameter);
    }
    Some(narrowed)
}

/// Whether `constant` cannot be a misspelled segment: it is a number, a UUID, or in the `enum` of `parameter`.
fn is_value(api: &Api, operation: &Operation, parameter: &str, constant: &str) -> bool {
    let schema = operation
        .parameter(parameter)
        .and_then(|one| one.schema.as_ref());
    let listed = schema.map_or_else(Vec::new, |one| infer::keywords::enum_values(api, one));
    if !listed.is_empty() {
        return listed.iter().any(|value| value == constant);
    }
    let is_uuid = constant.split('-').map(str::len).eq([8, 4, 4, 4, 12]);
    is_uuid || constant.parse::<i64>().is_ok()
}

/// An operation that takes any object, with the server and security of the nearest path.
fn undocumented(api: &Api, call: &str, entry: &OperationMapping) -> Option<Operation> {
    let (method, path) = call
        .split_once(' ')
        .filter(|(_, path)| entry.undocumented && path.starts_with('/'))?;
    let methods = [
        Method::Get,
        Method::Post,
        Method::Put,
        Method::Patch,
        Method::Delete,
    ];
    let method = methods.into_iter().find(|one| one.as_str() == method)?;
    let shared = |other: &&Operation| {
        other
            .path
            .split('/')
            .zip(path.split('/'))
            .take_while(|(a, b)| a == b)
            .count()
    };
    let nearest = api.operations.iter().max_by_key(shared)?;
    let position = entry.position.child("undocumented");
    let parameter = |name| Parameter {
        name,
        location: Location::Path,
        required: true,
        schema: None,
        description: String::new(),
        position: position.clone(),
        style: None,
        written: Written::Plain,
    };
    let any_object = || MediaType {
        name: "application/json".to_owned(),
        schema: Some(api.derive(
            &position,
            "request",
            Schema::of_properties(Vec::new(), &position),
        )),
        brackets: false,
        types: BTreeMap::new(),
        example: None,
        whole: None,
    };
    let has_body = !matches!(method, Method::Get | Method::Delete);
    Some(Operation {
        id: None,
        method,
        path: path.to_owned(),
        parameters: infer::parameters(path).into_iter().map(parameter).collect(),
        request: has_body.then(|| RequestBody {
            required: true,
            content: vec![any_object()],
        }),
        responses: Vec::new(),
        summary: String::new(),
        description: String::new(),
        deprecated: false,
        position,
        ..nearest.clone()
    })
}
