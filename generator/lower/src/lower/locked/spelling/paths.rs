//! Gives the document's path parameters the names that they have in the lock, by position. Inference and the mapping
//! then see the paths that they saw before.

use super::meaning::Selected;
use crate::infer;
use crate::lower::locked::Body;
use crate::lower::reference::operation_index;
use crate::mapping::Mapping;
use crate::model::{self, Attribute, AttributeMap, Provider};
use crate::naming;
use crate::openapi::{Api, Location, Method, Operation};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;

/// A parameter: the path up to it, without names, and its name in the document.
type Parameter = (String, String);

/// The locked names of the document's parameters.
#[derive(Default)]
struct Names {
    /// For the paths that the lock has.
    by_path: BTreeMap<String, Vec<String>>,
    /// For other paths that start alike.
    by_parameter: BTreeMap<Parameter, String>,
    /// Those that ask for another value now.
    refused: BTreeSet<Parameter>,
}

pub fn restore(api: &mut Api, mapping: &Mapping, previous: &Provider) {
    keep_versions(api, previous);
    let names = Names::of(api, previous);
    if names.by_parameter.iter().all(|((_, new), old)| new == old)
        && names
            .by_path
            .iter()
            .all(|(path, old)| infer::parameters(path) == *old)
    {
        return;
    }
    let is_provided = |name: &String| {
        let mut provided = mapping.provider.parameters.keys();
        provided.any(|one| {
            naming::fold(one) == naming::fold(name) && !previous.parameters.contains_key(one)
        })
    };
    for operation in &mut api.operations {
        let own = names.by_path.get(&operation.path);
        let all = parameters(&operation.path).into_iter().enumerate();
        let pairs = Vec::from_iter(all.map(|(at, one)| {
            let locked = own.map_or(names.by_parameter.get(&one), |own| own.get(at));
            let locked = locked.filter(|_| !names.refused.contains(&one) && !is_provided(&one.1));
            (one.1.clone(), locked.cloned().unwrap_or(one.1))
        }));
        if BTreeSet::from_iter(pairs.iter().map(|(_, old)| old)).len() == pairs.len() {
            rename(operation, &BTreeMap::from_iter(pairs));
        }
    }
    (api.operations).sort_by(|a, b| (&a.path, a.method).cmp(&(&b.path, b.method)));
}

/// Fills in a leading parameter whose default the locked paths have in its place, as they have for `{version}`.
fn keep_versions(api: &mut Api, previous: &Provider) {
    let starts = BTreeSet::from_iter(
        operation_index::calls(previous).filter_map(|(call, _)| call.path.split('/').nth(1)),
    );
    let pinned = |operation: &Operation| {
        let (name, rest) = operation.path.strip_prefix("/{")?.split_once("}/")?;
        let at = (operation.parameters.iter())
            .position(|one| one.location == Location::Path && one.name == name)?;
        let schema = api.schema(operation.parameters[at].schema.as_ref()?);
        let value = schema
            .default
            .as_ref()
            .or(schema.values.first())?
            .as_str()?;
        (starts.contains(value) && value.contains(char::is_numeric))
            .then(|| (at, format!("/{value}/{rest}")))
    };
    if starts.iter().any(|start| start.starts_with('{')) {
        return;
    }
    let all = Vec::from_iter(api.operations.iter().map(pinned));
    for (operation, pinned) in api.operations.iter_mut().zip(all) {
        if let Some((at, path)) = pinned {
            operation.parameters.remove(at);
            operation.path = path;
        }
    }
}

impl Names {
    fn of(api: &Api, previous: &Provider) -> Self {
        let mut documented: BTreeMap<_, Vec<&Operation>> = BTreeMap::new();
        for operation in &api.operations {
            let (method, path) = operation_index::spelled(operation);
            documented
                .entry((method, blank(&path)))
                .or_default()
                .push(operation);
        }
        let mut names = Self::default();
        for (call, attributes) in operation_index::calls(previous) {
            let all = documented
                .get(&(call.method, blank(&call.path)))
                .map_or(&[][..], Vec::as_slice);
            // Paths that differ only in these names cannot be told apart by position.
            let is_one = all
                .windows(2)
                .all(|two| infer::parameters(&two[0].path) == infer::parameters(&two[1].path));
            for operation in all {
                match is_one {
                    true => names.add(api, previous, (call, attributes), operation),
                    false => drop(
                        names
                            .by_path
                            .insert(operation.path.clone(), infer::parameters(&operation.path)),
                    ),
                }
            }
        }
        names
    }

    /// Where the lock has several names, the document's wins, and otherwise the first.
    fn add(
        &mut self,
        api: &Api,
        previous: &Provider,
        locked: (&model::Operation, &AttributeMap),
        operation: &Operation,
    ) {
        let (old, new) = (
            infer::parameters(&locked.0.path),
            parameters(&operation.path),
        );
        let is_same = new.iter().map(|(_, name)| name).eq(&old);
        if !is_same {
            // Inference must also see the new name if the key's property has been renamed with it.
            let is_refused = |object: &Selected, names: [&str; 2], key: Option<&Attribute>| {
                object.is_other_key(names, key)
                    || key.is_some_and(|one| object.has_renamed(one, names[1]))
            };
            let others = positions(api, previous, locked, &operation.path, is_refused);
            self.refused
                .extend(others.into_iter().map(|at| new[at].clone()));
        }
        for (old, new) in old.iter().zip(new) {
            if *old == new.1 || !self.by_parameter.contains_key(&new) {
                self.by_parameter.insert(new, old.clone());
            }
        }
        if is_same || !self.by_path.contains_key(&operation.path) {
            self.by_path.insert(operation.path.clone(), old);
        }
    }
}

/// The positions at which `path` asks for another key than the locked `call` did.
pub fn other_keys(
    api: &Api,
    previous: &Provider,
    call: (&model::Operation, &AttributeMap),
    path: &str,
) -> Vec<usize> {
    positions(api, previous, call, path, Selected::is_other_key)
}

fn positions(
    api: &Api,
    previous: &Provider,
    (call, attributes): (&model::Operation, &AttributeMap),
    path: &str,
    test: fn(&Selected, [&str; 2], Option<&Attribute>) -> bool,
) -> Vec<usize> {
    let pairs = infer::parameters(&call.path)
        .into_iter()
        .zip(parameters(path));
    let others = pairs.enumerate().filter(|(_, (old, (start, new)))| {
        let attribute = call
            .path_parameters
            .get(old)
            .and_then(|name| attributes.find(name));
        old != new && test(&selected(api, previous, start), [old, new], attribute)
    });
    others.map(|(at, _)| at).collect()
}

/// The object at the path `start`.
fn selected(api: &Api, previous: &Provider, start: &str) -> Selected {
    let fixed = Template::new(start).prefix();
    let is_it = |path: &str| path.starts_with(fixed) && blank(path).trim_end_matches('/') == start;
    let read = (api.operations.iter()).find(|one| one.method == Method::Get && is_it(&one.path));
    let locked = operation_index::calls(previous)
        .find(|(one, _)| one.method == model::Method::Get && is_it(&one.path));
    let body = Body::response(api, read, locked.map_or("", |(one, _)| &one.unwraps));
    Selected {
        noun: naming::singular(infer::fixed_segments(start).pop().unwrap_or_default()),
        properties: body
            .names(api)
            .iter()
            .map(|one| naming::fold(one))
            .collect(),
    }
}

fn parameters(path: &str) -> Vec<Parameter> {
    let blank = blank(path);
    let starts = blank
        .match_indices("{}")
        .map(|(at, _)| blank[..at + 2].to_owned());
    starts.zip(infer::parameters(path)).collect()
}

fn blank(path: &str) -> String {
    map_braces(path, |_| String::new())
}

fn map_braces(path: &str, change: impl Fn(&str) -> String) -> String {
    Template::new(path).fill(|inside| format!("{{{}}}", change(inside)))
}

fn rename(operation: &mut Operation, names: &BTreeMap<String, String>) {
    operation.path = map_braces(&operation.path, |written| {
        let name = crate::openapi::catch_all(written).0;
        written.replacen(name, names.get(name).map_or(name, String::as_str), 1)
    });
    for parameter in operation
        .parameters
        .iter_mut()
        .filter(|one| one.location == Location::Path)
    {
        if let Some(name) = names.get(&parameter.name) {
            parameter.name.clone_from(name);
        }
    }
}
