//! The objects that Terraform already manages, for `gen import --state`. Reads a state file, as `terraform state pull`
//! prints it, or the output of `terraform show -json`. No message quotes it, because it holds secrets.

use super::discover::Keys;
use crate::files::Problem;
use crate::model::Provider;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

const PULL: &str = "pass the output of `terraform state pull`, or of `terraform show -json`";

/// By resource type.
#[derive(Debug, Default)]
pub struct Managed(BTreeMap<String, Instances>);

#[derive(Debug, Default)]
struct Instances {
    /// The names of their resource blocks.
    names: BTreeSet<String>,
    /// Their keys, by the paths of those: an instance may lack a key that the provider block has.
    keys: BTreeMap<Vec<String>, BTreeSet<Keys>>,
}

impl Managed {
    /// Adds the objects of `model`'s types in the state `text`. `source` names it in errors.
    pub fn add(&mut self, model: &Provider, source: &str, text: &[u8]) -> Result<(), Problem> {
        let state = serde_json::from_slice::<Json>(text).unwrap_or_default();
        let all = instances(&state).ok_or_else(|| Problem {
            sentence: format!("`{source}` is not a Terraform state, or is encrypted"),
            help: PULL.to_owned(),
        })?;
        for (block, attributes) in all
            .into_iter()
            .filter(|(block, _)| block["mode"] == "managed")
        {
            let [type_name, name] =
                ["type", "name"].map(|key| block[key].as_str().unwrap_or_default());
            let Some(resource) = model.resources.get(type_name) else {
                continue;
            };
            let identity = resource.identity();
            let keys = Keys::from_iter(
                identity
                    .iter()
                    .filter_map(|path| Some((path.clone(), text_at(attributes, path)?))),
            );
            // Without its own id, an instance would stand for all objects of its parent.
            let is_needed = |path: &&String| {
                !keys.contains_key(*path) && !resource.from_provider.contains_key(*path)
            };
            if let Some(path) = identity.iter().find(is_needed) {
                return Err(Problem {
                    sentence: format!(
                        "`{type_name}.{name}` in `{source}` has no `{path}`, which identifies its object"
                    ),
                    help:
                        "upgrade the state with `terraform apply -refresh-only`, and pull it again"
                            .to_owned(),
                });
            }
            let instances = self.0.entry(type_name.to_owned()).or_default();
            instances.names.insert(name.to_owned());
            let paths = keys.keys().cloned().collect();
            instances.keys.entry(paths).or_default().insert(keys);
        }
        Ok(())
    }

    /// Whether the object with these `keys` is among them.
    pub(super) fn has(&self, type_name: &str, keys: &Keys) -> bool {
        let of_type = self.0.get(type_name).into_iter();
        let mut groups = of_type.flat_map(|instances| &instances.keys);
        groups.any(|(paths, managed)| {
            let mut shared = keys.clone();
            shared.retain(|path, _| paths.contains(path));
            if shared.len() == paths.len() {
                return managed.contains(&shared);
            }
            let agrees = |other: &Keys| shared.iter().all(|(path, value)| other[path] == *value);
            managed.iter().any(agrees)
        })
    }

    /// The names of the type's resource blocks, which no new block may have.
    pub(super) fn names(&self, type_name: &str) -> impl Iterator<Item = &str> {
        let of_type = self.0.get(type_name).into_iter();
        of_type.flat_map(|instances| instances.names.iter().map(String::as_str))
    }
}

/// The resource block and the attributes of each instance. `None` if `state` is none.
fn instances(state: &Json) -> Option<Vec<(&Json, &Json)>> {
    if let Some(blocks) = state["resources"]
        .as_array()
        .filter(|_| state["version"] == 4)
    {
        let of_block = |block| {
            elements(block, "instances")
                .iter()
                .map(move |one| (block, &one["attributes"]))
        };
        return Some(blocks.iter().flat_map(of_block).collect());
    }
    // A plan has a `format_version` too, and an empty state has nothing else.
    let is_shown = state["format_version"].is_string()
        && (state["values"].is_object() || state.as_object()?.len() == 1);
    is_shown.then(|| in_module(&state["values"]["root_module"]))
}

fn in_module(module: &Json) -> Vec<(&Json, &Json)> {
    let own = elements(module, "resources")
        .iter()
        .map(|one| (one, &one["values"]));
    own.chain(elements(module, "child_modules").iter().flat_map(in_module))
        .collect()
}

fn elements<'a>(object: &'a Json, key: &str) -> &'a [Json] {
    object[key].as_array().map_or(&[], Vec::as_slice)
}

/// The scalar at a dotted `path`. A block is a list with one object.
fn text_at(attributes: &Json, path: &str) -> Option<String> {
    let found = path.split('.').fold(attributes, |object, name| {
        &object.get(0).unwrap_or(object)[name]
    });
    match found {
        Json::String(text) => Some(text.clone()),
        Json::Number(_) | Json::Bool(_) => Some(found.to_string()),
        _ => None,
    }
}
