//! Gives the document's path parameters the names that they have in the lock, by position. Inference and the mapping
//! then see the paths that they saw before.
//!
//! | The lock has | The document now has | Inference sees |
//! | --- | --- | --- |
//! | `/teams/{id}` | `/teams/{team_id}` | `/teams/{id}` |
//! | `/teams/{id}` | Also a new `/teams/{team_id}/keys` | `/teams/{id}/keys` |
//! | `/users/{id}` | `/users/{username}`, which asks for another key | `/users/{username}` |

use super::meaning::{Rename, Selected};
use super::version_segment;
use crate::infer;
use crate::lower::locked::Body;
use crate::lower::reference::operation_index;
use crate::mapping::Mapping;
use crate::model::{self, AttributeMap, Provider};
use crate::naming;
use crate::openapi::{Api, Location, Method, Operation};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;

/// A parameter of a path of the document.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Parameter {
    /// The path up to it, without names: `/teams/{}/keys/{}`.
    prefix: String,
    name: String,
}

/// The locked names of the document's parameters.
#[derive(Default)]
struct Names {
    /// For each path of the document that the lock has too, the locked names in their order.
    by_path: BTreeMap<String, Vec<String>>,
    /// The same by parameter, for new paths that start like a locked one.
    by_parameter: BTreeMap<Parameter, String>,
    /// The parameters that keep the document's name; see [`needs_new_name`].
    keeping_new_name: BTreeSet<Parameter>,
}

/// Edits the document's paths. This runs before inference.
pub fn restore(api: &mut Api, mapping: &Mapping, previous: &Provider) {
    version_segment::restore(api, previous);
    let names = Names::of(api, previous);
    if names.are_unchanged() {
        return;
    }
    for operation in &mut api.operations {
        if let Some(renames) = names.renames(&operation.path, mapping, previous) {
            rename(operation, &renames);
        }
    }
    // Lookups rely on the order by path, which the new names may have changed.
    api.operations
        .order_by(|a, b| (&a.path, a.method).cmp(&(&b.path, b.method)));
}

impl Names {
    /// Pairs each locked operation with those of the document that differ at most in the names of path parameters.
    fn of(api: &Api, previous: &Provider) -> Self {
        let mut documented: BTreeMap<_, Vec<&Operation>> = BTreeMap::new();
        for operation in &api.operations {
            let (method, path) = operation_index::spelled(operation);
            let shape = (method, without_names(&path));
            documented.entry(shape).or_default().push(operation);
        }
        let mut names = Self::default();
        for (call, attributes) in operation_index::calls(previous) {
            let Some(matches) = documented.get(&(call.method, without_names(&call.path))) else {
                continue;
            };
            let is_ambiguous = differ_in_names(matches);
            for operation in matches {
                if is_ambiguous {
                    names.keep_documented(&operation.path);
                } else {
                    let path = &operation.path;
                    let positions =
                        renamed_positions(api, previous, call, attributes, path, needs_new_name);
                    names.keep_new_names(path, positions);
                    names.add(&call.path, path);
                }
            }
        }
        names
    }

    fn keep_documented(&mut self, path: &str) {
        self.by_path
            .insert(path.to_owned(), infer::parameters(path));
    }

    fn keep_new_names(&mut self, path: &str, positions: Vec<usize>) {
        let documented = parameters(path);
        for position in positions {
            self.keeping_new_name.insert(documented[position].clone());
        }
    }

    /// Records the locked names for `path`. Several locked requests may name one parameter differently. A name that
    /// equals the document's then wins, and otherwise the first.
    fn add(&mut self, locked_path: &str, path: &str) {
        let locked_names = infer::parameters(locked_path);
        let documented = parameters(path);
        let documented_names = documented.iter().map(|parameter| &parameter.name);
        let has_same_names = documented_names.eq(&locked_names);
        for (locked_name, parameter) in locked_names.iter().zip(documented) {
            if *locked_name == parameter.name || !self.by_parameter.contains_key(&parameter) {
                self.by_parameter.insert(parameter, locked_name.clone());
            }
        }
        if has_same_names || !self.by_path.contains_key(path) {
            self.by_path.insert(path.to_owned(), locked_names);
        }
    }

    fn are_unchanged(&self) -> bool {
        let (mut parameters, mut paths) = (self.by_parameter.iter(), self.by_path.iter());
        parameters.all(|(parameter, locked)| parameter.name == *locked)
            && paths.all(|(path, locked)| infer::parameters(path) == *locked)
    }

    /// The name that each parameter of `path` gets. `None` if two would get the same, as in `/teams/{id}/keys/{id}`.
    fn renames(
        &self,
        path: &str,
        mapping: &Mapping,
        previous: &Provider,
    ) -> Option<BTreeMap<String, String>> {
        let (mut renames, mut taken) = (BTreeMap::new(), BTreeSet::new());
        for (position, parameter) in parameters(path).into_iter().enumerate() {
            let keeps_name = self.keeping_new_name.contains(&parameter)
                || is_new_provider_argument(&parameter.name, mapping, previous);
            let name = match self.locked_name(path, position, &parameter) {
                Some(locked) if !keeps_name => locked.clone(),
                _ => parameter.name.clone(),
            };
            if !taken.insert(name.clone()) {
                return None;
            }
            renames.insert(parameter.name, name);
        }
        Some(renames)
    }

    fn locked_name(&self, path: &str, position: usize, parameter: &Parameter) -> Option<&String> {
        match self.by_path.get(path) {
            Some(names) => names.get(position),
            None => self.by_parameter.get(parameter),
        }
    }
}

/// `/users/{id}` and `/users/{name}` cannot be distinguished by position.
fn differ_in_names(operations: &[&Operation]) -> bool {
    let mut pairs = operations.windows(2);
    pairs.any(|pair| infer::parameters(&pair[0].path) != infer::parameters(&pair[1].path))
}

/// Whether the mapping has moved the parameter to the provider block since the lock, under the document's name.
fn is_new_provider_argument(name: &str, mapping: &Mapping, previous: &Provider) -> bool {
    mapping.provider.parameters.keys().any(|argument| {
        naming::fold(argument) == naming::fold(name) && !previous.parameters.contains_key(argument)
    })
}

/// Inference must see the new name if it asks for another key, or if the key's property has been renamed with it.
fn needs_new_name(object: &Selected, rename: Rename<'_>) -> bool {
    object.is_other_key(rename) || object.has_renamed_property(rename)
}

/// The positions at which `path` asks for another key than the locked `call` did.
pub fn other_keys(
    api: &Api,
    previous: &Provider,
    call: &model::Operation,
    attributes: &AttributeMap,
    path: &str,
) -> Vec<usize> {
    renamed_positions(
        api,
        previous,
        call,
        attributes,
        path,
        Selected::is_other_key,
    )
}

/// The positions of the renamed parameters that pass `test`. `attributes` are those of the type of the locked `call`.
fn renamed_positions(
    api: &Api,
    previous: &Provider,
    call: &model::Operation,
    attributes: &AttributeMap,
    path: &str,
    test: fn(&Selected, Rename<'_>) -> bool,
) -> Vec<usize> {
    let locked_names = infer::parameters(&call.path);
    let mut positions = Vec::new();
    for (position, (old, new)) in locked_names.iter().zip(parameters(path)).enumerate() {
        if *old == new.name {
            continue;
        }
        let object = selected(api, previous, &new.prefix);
        let address = call.path_parameters.get(old);
        let attribute = address.and_then(|address| attributes.find(address));
        if test(
            &object,
            Rename {
                old,
                new: &new.name,
                attribute,
            },
        ) {
            positions.push(position);
        }
    }
    positions
}

/// The object that a read of `prefix` returns: a team for `/teams/{}`. The locked read shows its envelope.
fn selected(api: &Api, previous: &Provider, prefix: &str) -> Selected {
    let fixed = Template::new(prefix).prefix();
    let is_its_path =
        |path: &str| path.starts_with(fixed) && without_names(path).trim_end_matches('/') == prefix;
    let read = api
        .operations
        .iter()
        .find(|operation| operation.method == Method::Get && is_its_path(&operation.path));
    let locked_read = operation_index::calls(previous)
        .find(|(call, _)| call.method == model::Method::Get && is_its_path(&call.path));
    let envelope = locked_read.map_or("", |(call, _)| &call.unwraps);
    let body = Body::response(api, read, envelope);
    let properties = body.names(api);
    Selected {
        noun: naming::singular(infer::fixed_segments(prefix).pop().unwrap_or_default()),
        properties: properties.iter().map(|name| naming::fold(name)).collect(),
    }
}

fn parameters(path: &str) -> Vec<Parameter> {
    let shape = without_names(path);
    let prefixes = shape
        .match_indices("{}")
        .map(|(start, braces)| shape[..start + braces.len()].to_owned());
    prefixes
        .zip(infer::parameters(path))
        .map(|(prefix, name)| Parameter { prefix, name })
        .collect()
}

/// `/teams/{}/keys` for `/teams/{id}/keys`.
fn without_names(path: &str) -> String {
    map_braces(path, |_| String::new())
}

fn map_braces(path: &str, change: impl Fn(&str) -> String) -> String {
    Template::new(path).fill(|inside| format!("{{{}}}", change(inside)))
}

/// Renames the parameters in the path and in their declarations. `{file+}` keeps its sign.
fn rename(operation: &mut Operation, names: &BTreeMap<String, String>) {
    operation.path = map_braces(&operation.path, |written| {
        let name = crate::openapi::catch_all(written).0;
        written.replacen(name, names.get(name).map_or(name, String::as_str), 1)
    });
    for parameter in &mut operation.parameters {
        if parameter.location == Location::Path
            && let Some(name) = names.get(&parameter.name)
        {
            parameter.name.clone_from(name);
        }
    }
}
