//! Finds the arguments that refer to other resources, by paths, names and the `--overrides` file, so that the live test
//! can create those objects first.

use super::address::{self, is_key, is_opaque, segments, target_attribute};
use super::values::placeholders;
use super::{arguments, own_parameter};
use gen_model::model::{Fact, Kind, Operation, Presence, Provider, Resource};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// The attribute of another resource that an argument refers to.
#[derive(Clone, Debug)]
pub struct Reference {
    pub type_name: String,
    pub attribute: String,
    /// Whether the create needs it.
    pub is_needed: bool,
    /// Whether it is a path parameter.
    pub is_parent: bool,
    /// Whether the document's paths or the overrides show its type, and not only a similar name.
    pub is_certain: bool,
}

impl Reference {
    /// An optional reference that only a name suggests.
    pub fn to(type_name: &str, attribute: &str) -> Self {
        Self {
            type_name: type_name.to_owned(),
            attribute: attribute.to_owned(),
            is_needed: false,
            is_parent: false,
            is_certain: false,
        }
    }

    fn to_parent(type_name: &str, attribute: &str) -> Self {
        Self {
            is_needed: true,
            is_parent: true,
            is_certain: true,
            ..Self::to(type_name, attribute)
        }
    }
}

/// Finds the resource's references, by argument path: parents from the create's path, others from their names.
pub fn of(model: &Provider, type_name: &str, resource: &Resource) -> BTreeMap<String, Reference> {
    let operations = &resource.operations;
    let mut found = by_path(model, type_name, &operations.create);
    let parent = found.values().next_back().cloned();
    let own = own_parameter(resource);
    for (path, attribute) in arguments(&resource.attributes, 1) {
        let in_path =
            |operation: &Operation| operation.path_parameters.values().any(|one| *one == path);
        let is_parent =
            in_path(&operations.create) || operations.read.as_ref().is_some_and(in_path);
        let is_own = Some(path.as_str()) == own;
        let holds_ids = match &attribute.kind {
            Kind::List(element) | Kind::Set(element) => {
                matches!(**element, Kind::String | Kind::Integer)
            }
            kind => matches!(kind, Kind::String | Kind::Integer | Kind::Number),
        };
        if found.contains_key(&path) || !holds_ids || is_own && !is_association(resource, &path) {
            continue;
        }
        let is_required = attribute.presence == Presence::Required && !path.contains('.');
        let is_needed = is_parent || is_required || attribute.is(Fact::Needed);
        // In a body, `username` is as often the object's own name as a user's.
        let last = path.rsplit('.').next().unwrap_or(&path);
        let is_own_name = !is_parent && last.ends_with("name") && !last.ends_with("_name");
        let is_full_type_name = |other: &str| {
            let stem = last.trim_end_matches("_name");
            [stem, stem.trim_end_matches('s')]
                .iter()
                .any(|stem| other == format!("{}_{stem}", model.name))
        };
        // A server may create an object for an unknown name, but not for an unknown id.
        let has_assigned_id = |other: &Resource| {
            let id = own_parameter(other).and_then(|name| other.attributes.get(name));
            id.is_some_and(|one| one.presence == Presence::Computed) && !last.ends_with("_name")
        };
        let is_bare = (model.resources.iter()).any(|(name, other)| {
            is_full_type_name(name) && (is_opaque(attribute) || has_assigned_id(other))
        });
        let named = by_name(model, type_name, last, is_needed || is_bare).filter(|(other, _)| {
            // Outside the path, a bare `type` or `token_name` must match a whole type name.
            let is_full_type_name = is_full_type_name(other);
            !is_own_name
                && (is_parent || is_full_type_name || last.trim_end_matches('s').ends_with("id"))
        });
        let addressed = address::target(model, type_name, (last, attribute), is_parent)
            .filter(|_| is_needed && !is_own_name);
        let is_certain = addressed.is_some();
        // A bare `id` or `key` refers to no other type, whatever that is called.
        let named = named.filter(|_| !is_key(last));
        let reference = addressed.or(named).map(|(type_name, attribute)| Reference {
            type_name,
            attribute,
            is_needed,
            is_parent,
            is_certain,
        });
        // The read may have another name for the create's parent: `{owner}` for `{org}`.
        let alias = parent
            .clone()
            .filter(|_| is_parent && !is_own && !in_path(&operations.create));
        found.extend(reference.or(alias).map(|one| (path, one)));
    }
    found
}

/// The last word of each fixed segment of the API's paths, in the singular, and whether an id follows it.
pub fn nouns(model: &Provider) -> BTreeMap<String, bool> {
    let operations = model.resources.values().map(|one| &one.operations);
    let creates = operations
        .flat_map(|all| all.read.iter().chain([&all.create]))
        .map(|one| &one.path);
    let reads = model.data_sources.values().map(|one| &one.read.path);
    let paths = creates
        .chain(reads)
        .chain(model.skipped.iter().map(|one| &one.subject));
    let mut nouns = BTreeMap::new();
    for segments in paths.map(|path| Vec::from_iter(path.split('/').skip(1))) {
        for (at, segment) in segments
            .iter()
            .enumerate()
            .filter(|(_, one)| !one.contains('{'))
        {
            let has_id = segments
                .get(at + 1)
                .is_some_and(|next| next.starts_with('{'));
            if let Some(word) = gen_model::naming::words(segment).and_then(|mut all| all.pop()) {
                *nouns.entry(gen_model::naming::singular(&word)).or_default() |= has_id;
            }
        }
    }
    nouns
}

/// Whether the last path parameter is the id of an object from another collection.
fn is_association(resource: &Resource, own: &str) -> bool {
    let create = &resource.operations.create;
    let mut segments = create.path.trim_end_matches('/').rsplit('/');
    let is_nested =
        create.path_parameters.len() > 1 && segments.next().is_some_and(|last| last.ends_with('}'));
    let stem = own
        .trim_end_matches("_id")
        .trim_end_matches("name")
        .trim_end_matches('_');
    let has_body = arguments(&resource.attributes, 0).len() > create.path_parameters.len() + 1;
    is_nested && !stem.is_empty() && !has_body
}

/// References to the parent: the resource whose URL is the longest prefix of the create's path.
fn by_path(model: &Provider, type_name: &str, create: &Operation) -> BTreeMap<String, Reference> {
    let own = segments(create);
    let is_element = model.resources[type_name].element.is_some();
    let others = model
        .resources
        .iter()
        .filter(|(name, one)| *name != type_name && one.element.is_none());
    let urls = others.flat_map(|(name, resource)| {
        let operations = &resource.operations;
        let read = operations.read.iter().filter(|read| read.among.is_empty());
        read.chain(&operations.delete)
            .map(move |one| (name, resource, segments(one)))
    });
    let parents = urls.filter(|(_, _, url)| {
        let is_start = url.len() < own.len() + usize::from(is_element)
            && url.iter().zip(&own).all(|(a, b)| a.0 == b.0);
        is_start && url.last().is_some_and(|(_, attribute)| attribute.is_some())
    });
    let best = parents.min_by_key(|(name, resource, url)| {
        (
            std::cmp::Reverse(url.len()),
            resource.operations.delete.is_none(),
            name.len(),
        )
    });
    let Some((parent, _, url)) = best else {
        return BTreeMap::new();
    };
    let pairs = own
        .iter()
        .zip(&url)
        .filter_map(|(own, theirs)| own.1.zip(theirs.1));

    pairs
        .map(|(own, theirs)| (own.clone(), Reference::to_parent(parent, theirs)))
        .collect()
}

/// The target that a name suggests: `project_id`, `project_ids`, `project_name`, or a required bare `project`.
fn by_name(
    model: &Provider,
    type_name: &str,
    name: &str,
    is_needed: bool,
) -> Option<(String, String)> {
    let endings = [
        "_id", "_ids", "_uid", "_uuid", "_name", "_slug", "_key", "name",
    ];
    let split = endings.iter().find_map(|end| {
        Some((
            name.strip_suffix(end)?,
            end.trim_matches('_').trim_end_matches('s'),
        ))
    });
    let (stem, key) = split
        .filter(|(stem, key)| !stem.is_empty() && (is_needed || key.ends_with("id")))
        .or(is_needed.then_some((name, "")))?;
    let matches_name = |other: &String| {
        let short = other.strip_prefix(&model.name).unwrap_or(other);
        let is_meant = |stem: &&str| match short.strip_suffix(&format!("_{stem}")) {
            // An optional `role_id` means `role`, or a sibling such as `team_role` of `team_member`.
            Some(scope) => is_needed || type_name.starts_with(&format!("{}{scope}_", model.name)),
            None => false,
        };
        [stem, stem.trim_end_matches('s')].iter().any(is_meant)
    };
    let candidates = model
        .resources
        .iter()
        .filter(|(other, _)| *other != type_name && matches_name(other));
    let (other, resource) = candidates.min_by_key(|(other, _)| other.len())?;
    Some((other.clone(), target_attribute(resource, name, key)?))
}

/// References in placeholders such as `{acme_project.id}`. The key is the attribute if the placeholder is its whole
/// value under `create`, and else the placeholder.
pub fn in_overrides(model: &Provider, overrides: &Json) -> BTreeMap<String, Reference> {
    let reference = |text: &str| {
        let (type_name, attribute) = text.split_once('.')?;
        model
            .resources
            .contains_key(type_name)
            .then(|| Reference::to_parent(type_name, attribute))
    };
    let whole = overrides["create"]
        .as_object()
        .into_iter()
        .flatten()
        .filter_map(|(name, value)| {
            let text = value
                .as_str()
                .or(value[0].as_str().filter(|_| value[1].is_null()))?;
            let inside = text
                .strip_prefix('{')?
                .strip_suffix('}')
                .filter(|one| !one.contains('}'))?;
            Some((name.clone(), reference(inside)?))
        });
    let text = overrides.to_string();
    let embedded =
        placeholders(&text).filter_map(|one| Some((format!("{{{one}}}"), reference(one)?)));
    whole.chain(embedded).collect()
}
